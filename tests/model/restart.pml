/*
 * restart.pml: the one break that is no gap (docs/spec/server-copies.md 3.3). Can it hide a lost
 * ballot, and does an ordinary restart pass without a question?
 *
 * One election has two ballots. Its service stops or is killed up to three times. A snapshot may be
 * taken at any moment. While the service is stopped, the machine may reboot, or go back to that
 * snapshot with its volume, with all its disks, or with its memory too.
 *
 * Assumptions: the operator answers truly; another machine needs a move or two minutes to take over;
 * and the clock is corrected after a snapshot with memory.
 */
#define STOPS 3

typedef Volume {
	byte ballots;   /* a set */
	byte record;    /* names the last span */
	bool has_gap,   /* an open one */
	     has_moved
}
/* What the supervisor hands over when it stops. */
typedef Copy {
	bool is_there, is_old, has_clock_step;
	byte record, ballots
}

Volume disk, saved_disk;
Copy copy, saved_copy;
bool is_running = true, has_snapshot, is_away, is_ordinary;
byte receipts, stops, spans;

#define IS_SHORT (!copy.is_old)
#define IS_CLOCK_UNBROKEN (!copy.has_clock_step)
#define IS_SAME_RECORD (copy.record == disk.record)
#define IS_SAME_BALLOT (copy.ballots == disk.ballots)
#define IS_EXEMPT (copy.is_there && IS_SHORT && IS_CLOCK_UNBROKEN && IS_SAME_RECORD && IS_SAME_BALLOT)

#define COPY_OUTLIVES_BOOT false
#define COPY_IS_ON_VOLUME false
#define COPY_IS_MADE_WHILE_SERVING false
#define COPY_IS_KEPT false
#define COPY_EXCUSES_MOVE false

inline set_volume(to, from)
{
	to.ballots = from.ballots; to.record = from.record;
	to.has_gap = from.has_gap; to.has_moved = from.has_moved
}

inline set_copy(to, from)
{
	to.is_there = from.is_there; to.is_old = from.is_old; to.has_clock_step = from.has_clock_step;
	to.record = from.record; to.ballots = from.ballots
}

inline hand_over()
{
	copy.is_there = true; copy.is_old = false; copy.has_clock_step = false;
	copy.record = disk.record; copy.ballots = disk.ballots
}

inline begin_span()
{
	spans++;
	disk.record = spans;
	disk.has_gap = true
}

inline roll_back(has_copy)
{
	printf("machine 0 is rolled back\n");
	is_ordinary = false;
	set_volume(disk, saved_disk);
	if
	:: has_copy -> set_copy(copy, saved_copy)
	:: else
	fi
}

#define IS_SERVING (is_running && !disk.has_moved)
#define MAY_ROLL_BACK (!is_running && has_snapshot)

init
{
end:	do
	:: d_step { IS_SERVING && receipts < 3 ->
		printf("machine 0 takes a ballot\n");
		disk.ballots = disk.ballots | receipts + 1;
		receipts = 2 * receipts + 1 }
	:: d_step { (is_away || disk.has_moved) && receipts < 3 ->
		printf("machine 1 takes a ballot\n");
		receipts = 2 * receipts + 1 }
	:: d_step { IS_SERVING -> assert(disk.has_gap || disk.ballots == receipts) }   /* the count */
	:: d_step { IS_SERVING && disk.ballots == receipts -> disk.has_gap = false }   /* a true no */
	:: d_step { IS_SERVING && COPY_IS_MADE_WHILE_SERVING -> hand_over() }
	:: d_step { IS_SERVING -> printf("machine 0 is moved\n"); disk.has_moved = true }

	:: d_step { is_running && stops < STOPS ->
		printf("machine 0 stops\n");
		stops++; is_running = false; is_ordinary = !disk.has_moved;
		if
		:: !disk.has_moved || COPY_EXCUSES_MOVE -> hand_over()
		:: else
		fi }
	:: d_step { is_running && stops < STOPS ->
		printf("machine 0 is killed\n");
		stops++; is_running = false }
	:: d_step { !is_running ->
		printf("machine 0 starts\n");
		assert(IS_EXEMPT || !is_ordinary);
		if
		:: IS_EXEMPT
		:: else -> begin_span()
		fi;
		copy.is_there = copy.is_there && COPY_IS_KEPT;
		is_running = true; is_away = false; is_ordinary = false }
	/* `recover` and `restore` record a gap, and then hand the record over. */
	:: d_step { !is_running && disk.has_moved && spans < 2 * STOPS ->
		printf("machine 0 calls off the move\n");
		begin_span();
		disk.has_moved = false; is_away = false;
		hand_over() }

	:: d_step { !has_snapshot ->
		has_snapshot = true;
		set_volume(saved_disk, disk);
		set_copy(saved_copy, copy) }
	:: d_step { !is_running ->   /* two minutes pass */
		is_away = true; is_ordinary = false;
		copy.is_old = true }
	:: d_step { !is_running ->
		printf("machine 0 reboots\n");
		is_ordinary = false;
		copy.is_there = copy.is_there && COPY_OUTLIVES_BOOT }
	:: d_step { MAY_ROLL_BACK -> roll_back(COPY_IS_ON_VOLUME) }
	:: d_step { MAY_ROLL_BACK ->   /* with all disks */
		roll_back(true);
		copy.is_there = copy.is_there && COPY_OUTLIVES_BOOT }
	:: d_step { MAY_ROLL_BACK ->   /* with memory, and the clock that measures the copy's age */
		roll_back(true);
		copy.has_clock_step = true }
	od
}
