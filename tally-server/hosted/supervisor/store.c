/*
 * store.c: the server's SQLite database: its schema, and queries with bound parameters.
 */
#include "tally-server/hosted/supervisor/store.h"

#include "tally-server/hosted/supervisor/folders.h"

#include <sqlite3.h>
#include <stdarg.h>
#include <sys/stat.h>

enum { BUSY_MS = 20000, VERSION = 1 };

/* records.h explains the columns of `elections`. */
static const char SCHEMA[] =
	"BEGIN IMMEDIATE;"
	"CREATE TABLE IF NOT EXISTS tokens (id INTEGER PRIMARY KEY AUTOINCREMENT,"
	" hash TEXT UNIQUE NOT NULL, kind INTEGER NOT NULL, address TEXT NOT NULL,"
	" created INTEGER NOT NULL, expires INTEGER NOT NULL);"
	"CREATE TABLE IF NOT EXISTS attempts (hash TEXT NOT NULL, time INTEGER NOT NULL);"
	"CREATE INDEX IF NOT EXISTS attempts_by_hash ON attempts (hash);"
	"CREATE INDEX IF NOT EXISTS attempts_by_time ON attempts (time);"
	"CREATE TABLE IF NOT EXISTS elections (id INTEGER PRIMARY KEY AUTOINCREMENT,"
	" kind TEXT NOT NULL, creator TEXT NOT NULL, name TEXT UNIQUE, is_named INTEGER DEFAULT 0,"
	" revision INTEGER DEFAULT 1, changed INTEGER, changed_by TEXT, is_changing INTEGER DEFAULT 0,"
	" is_stale INTEGER DEFAULT 0, is_started INTEGER DEFAULT 0, service INTEGER DEFAULT 0,"
	" ran INTEGER DEFAULT 0, port INTEGER DEFAULT 0, has_lease INTEGER DEFAULT 0,"
	" summary TEXT DEFAULT '{}', language TEXT DEFAULT '');"
	"CREATE TABLE IF NOT EXISTS organisers (address TEXT NOT NULL,"
	" election INTEGER NOT NULL REFERENCES elections ON DELETE CASCADE,"
	" UNIQUE (address, election));"
	"CREATE INDEX IF NOT EXISTS organisers_by_election ON organisers (election);"
	"PRAGMA user_version = 1; COMMIT;";

/* Release 0.4.0 may still be running and ignores these tables, so the version stays. */
static const char ADDED_TABLES[] =
	"CREATE TABLE IF NOT EXISTS blocked (address TEXT PRIMARY KEY);"
	"CREATE TABLE IF NOT EXISTS tellers (address TEXT NOT NULL,"
	" election INTEGER NOT NULL REFERENCES elections ON DELETE CASCADE,"
	" UNIQUE (address, election));"
	"CREATE TABLE IF NOT EXISTS run_offs ("
	" election INTEGER PRIMARY KEY REFERENCES elections ON DELETE CASCADE, first INTEGER NOT NULL);"
	"CREATE TABLE IF NOT EXISTS takedowns ("
	" election INTEGER PRIMARY KEY REFERENCES elections ON DELETE CASCADE,"
	" state INTEGER NOT NULL, time INTEGER NOT NULL, reason TEXT NOT NULL);";
/* Two copies of a server may give one number to different elections, so each gets a random tag. Its
 * row outlasts a deleted draft. */
static const char ORIGINS[] =
	"CREATE TABLE IF NOT EXISTS origins (election INTEGER PRIMARY KEY, tag INTEGER NOT NULL);"
	"CREATE TRIGGER IF NOT EXISTS tag_election AFTER INSERT ON elections BEGIN"
	" REPLACE INTO origins VALUES (new.id, random()); END;";

static bool has_had_elections(const struct dir *home)
{
	struct file_names names = { 0 };
	const enum status st = dir_list(home, FOLDERS_ELECTIONS, &names, 1);
	const bool has_folder = st == ST_LIMIT || names.count > 0;
	struct stat index;

	file_names_free(&names);
	return has_folder ||
	       (stat(dir_path(home, FOLDERS_BACKUP_INDEX).text, &index) == 0 && index.st_size > 0);
}

static enum status refuse(struct store *s, const struct dir *home, const char *why,
                          struct fault *fault)
{
	s->st = fault_set(fault, ST_IO, "%s cannot be read: %s", dir_path(home, STORE_FILE).text, why);
	fault_next(fault, "Check the folder's owner and the disk. If the file is lost or damaged, run: "
	           "%s", "sudo kalpis server restore --database");
	return s->st;
}

static bool execute(struct store *s, const char *sql)
{
	return sqlite3_exec(s->db, sql, NULL, NULL, NULL) == SQLITE_OK;
}

enum status store_connect(struct store *s, const struct dir *home, struct fault *fault)
{
	const struct path path = dir_path(home, STORE_FILE);
	uint64_t version;

	*s = (struct store){ .st = dir_make(home, fault, FOLDERS_PRIVATE, FILE_PRIVATE) };
	if (s->st != ST_OK)
		return s->st;
	if (sqlite3_open(path.text, &s->db) != SQLITE_OK ||
	    sqlite3_busy_timeout(s->db, BUSY_MS) != SQLITE_OK ||
	    !execute(s, "PRAGMA foreign_keys = ON; PRAGMA secure_delete = ON;"
	             "PRAGMA temp_store = MEMORY"))
		return refuse(s, home, sqlite3_errmsg(s->db), fault);
	if ((version = store_number(s, "PRAGMA user_version", "")) > VERSION)
		return s->st = fault_set(fault, ST_VERSION, "%s was written by a newer Kalpis", path.text);
	if (s->st == ST_OK && version == 0 && has_had_elections(home))
		return refuse(s, home, fault_word("it is missing or empty, but this server has elections"),
		              fault);
	if (s->st != ST_OK || (version == 0 && !execute(s, SCHEMA)) || !execute(s, ADDED_TABLES) ||
	    !execute(s, ORIGINS))
		return refuse(s, home, sqlite3_errmsg(s->db), fault);
	return ST_OK;
}

bool store_is_sound(struct store *s)
{
	return store_number(s, "SELECT integrity_check = 'ok' FROM pragma_integrity_check", "") == 1;
}

/* All pages are copied in one step, under one read lock, so writers cannot make it start again. */
enum status store_copy(struct store *s, const struct dir *home, const char *name,
                       struct fault *fault)
{
	struct store copy = { .st = ST_IO };
	sqlite3_backup *backup;
	sqlite3_int64 len = 0;
	uint8_t *bytes = NULL;
	enum status st;

	if (s->st == ST_OK && sqlite3_open(":memory:", &copy.db) == SQLITE_OK &&
	    (backup = sqlite3_backup_init(copy.db, "main", s->db, "main")) != NULL) {
		copy.st = sqlite3_backup_step(backup, -1) == SQLITE_DONE ? ST_OK : ST_IO;
		(void)sqlite3_backup_finish(backup);   /* the step has reported any error */
	}
	if (store_is_sound(&copy) &&
	    execute(&copy, "PRAGMA temp_store = MEMORY; DELETE FROM attempts; VACUUM"))
		bytes = sqlite3_serialize(copy.db, "main", &len, 0);
	st = bytes != NULL ? dir_write(home, fault, name, bytes, (size_t)len, FILE_PRIVATE) :
	     refuse(s, home, fault_word("it is damaged or locked"), fault);
	sqlite3_free(bytes);
	store_disconnect(&copy);
	return st;
}

void store_disconnect(struct store *s)
{
	(void)sqlite3_close(s->db);   /* cannot fail: all statements are finalised */
	s->db = NULL;
}

static json_t *read_row(sqlite3_stmt *statement)
{
	json_t *row = json_object();

	for (int i = 0; row != NULL && i < sqlite3_column_count(statement); i++) {
		const int type = sqlite3_column_type(statement, i);
		json_t *value = type == SQLITE_INTEGER ? json_integer(sqlite3_column_int64(statement, i)) :
		                type == SQLITE_NULL ? json_null() :
		                json_string((const char *)sqlite3_column_text(statement, i));

		if (json_object_set_new(row, sqlite3_column_name(statement, i), value) != 0) {
			json_decref(row);
			row = NULL;
		}
	}
	return row;
}

static json_t *query(struct store *s, const char *sql, const char *types, va_list args)
{
	sqlite3_stmt *statement = NULL;
	json_t *rows = json_array();
	int rc = s->st != ST_OK ? SQLITE_ERROR : sqlite3_prepare_v2(s->db, sql, -1, &statement, NULL);

	for (int i = 0; rc == SQLITE_OK && types[i] != '\0'; i++)
		rc = types[i] == 't' ?
		     sqlite3_bind_text(statement, i + 1, va_arg(args, const char *), -1, NULL) :
		     sqlite3_bind_int64(statement, i + 1, (sqlite3_int64)va_arg(args, uint64_t));
	while (rc == SQLITE_OK && (rc = sqlite3_step(statement)) == SQLITE_ROW)
		rc = json_array_append_new(rows, read_row(statement)) == 0 ? SQLITE_OK : SQLITE_NOMEM;
	(void)sqlite3_finalize(statement);   /* any error is already in rc */
	if (rc == SQLITE_DONE)
		return rows;
	s->st = ST_IO;
	json_decref(rows);
	return NULL;
}

json_t *store_rows(struct store *s, const char *sql, const char *types, ...)
{
	va_list args;
	json_t *rows;

	va_start(args, types);
	rows = query(s, sql, types, args);
	va_end(args);
	return rows;
}

uint64_t store_number(struct store *s, const char *sql, const char *types, ...)
{
	va_list args;
	uint64_t number;
	json_t *rows;

	va_start(args, types);
	rows = query(s, sql, types, args);
	va_end(args);
	number = (uint64_t)json_integer_value(
		json_object_iter_value(json_object_iter(json_array_get(rows, 0))));
	json_decref(rows);
	return number;
}

void store_run(struct store *s, const char *sql, const char *types, ...)
{
	va_list args;

	va_start(args, types);
	json_decref(query(s, sql, types, args));
	va_end(args);
}
