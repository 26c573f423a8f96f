/*
 * bounds.cc: interval arithmetic for the proofs of limb bounds (bounds.hh).
 */
#include "tests/bounds/bounds.hh"

#include <cmath>
#include <cstring>
#include <map>
#include <utility>
#include <vector>

/* A product of two unknowns, as their indices in ascending order. Index 0 is the constant 1. */
typedef std::pair<int, int> term;

struct value {
	bool is_real;              /* a double, not an integer */
	int grid;                  /* a double is a multiple of 2^grid */
	std::map<term, exact> at;  /* the coefficient of each term */
};

/* Replaces the function in crypto/mem.c, which needs libsodium. */
bool mem_is_equal(const void *a, const void *b, size_t len)
{
	return memcmp(a, b, len) == 0;
}

const char *bounds_step = "";
unsigned int bounds_errors;

/* These are functions because static initialisers use them before main begins. */
static std::vector<range> &unknowns()
{
	static std::vector<range> all = { { 1, 1 } };             /* the first is 1 */

	return all;
}

static std::vector<value> &pool()
{
	static std::vector<value> all = { { false, 0, {} } };     /* so zeroed memory means 0 */

	return all;
}

void bounds_fail(const char *why)
{
	if (bounds_errors++ < 20)
		printf("%s: %s\n", bounds_step, why);
}

exact bounds_power(int n)
{
	static std::map<int, exact> known;
	exact &p = known[n];

	if (p == 0) {
		p = 1;
		for (int i = 0; i < (n < 0 ? -n : n); i++)
			p = n < 0 ? p / 2 : p * 2;
	}
	return p;
}

/* The n for which 2^n <= a < 2^(n + 1), given a > 0. */
static int exponent_of(exact a)
{
	int n = 0;

	(void)frexpl((long double)a, &n);    /* it may have rounded up */
	return bounds_power(n - 1) <= a ? n - 1 : n - 2;
}

static exact floor_of(exact a)
{
	exact whole = (exact)(__int128)a;    /* towards 0 */

	return whole > a ? whole - 1 : whole;
}

static int bounds_put(const value &v)
{
	pool().push_back(v);
	return (int)pool().size() - 1;
}

/* The largest n for which v is a multiple of 2^n. For zero, 1000 stands for infinity. */
static int grid_of(exact v)
{
	int n = 0;

	if (v == 0)
		return 1000;
	for (; floor_of(v) != v; n--)
		v *= 2;
	for (; floor_of(v / 2) * 2 == v; n++)
		v /= 2;
	return n;
}

int bounds_constant(exact v, bool is_real)
{
	value c = { is_real, is_real ? grid_of(v) : 0, {} };

	if (v == 0)
		return 0;
	c.at[{ 0, 0 }] = v;
	return bounds_put(c);
}

int bounds_any(range r, bool is_real, int grid)
{
	value v = { is_real, grid, {} };

	if (r.lo == r.hi)
		return bounds_constant(r.lo, is_real);
	unknowns().push_back(r);
	v.at[{ 0, (int)unknowns().size() - 1 }] = 1;
	return bounds_put(v);
}

static range times(range a, range b)
{
	exact p[4] = { a.lo * b.lo, a.lo * b.hi, a.hi * b.lo, a.hi * b.hi };
	range r = { p[0], p[0] };

	for (exact x : p)
		r = { x < r.lo ? x : r.lo, x > r.hi ? x : r.hi };
	return r;
}

static range range_of(const value &v)
{
	range sum = { 0, 0 };

	for (const auto &[t, k] : v.at) {
		range r = unknowns()[(size_t)t.second];

		if (t.first != 0)
			r = times(unknowns()[(size_t)t.first], r);
		r = k < 0 ? range{ k * r.hi, k * r.lo } : range{ k * r.lo, k * r.hi };
		sum = { sum.lo + r.lo, sum.hi + r.hi };
	}
	return sum;
}

static value sum_of(const value &a, const value &b, int sign)
{
	value c = a;

	for (const auto &[t, k] : b.at)
		if ((c.at[t] += sign * k) == 0)
			c.at.erase(t);
	if (a.at.empty() || (!b.at.empty() && b.grid < a.grid))
		c.grid = b.grid;
	return c;
}

static bool is_constant(const value &v)
{
	return v.at.empty() || (v.at.size() == 1 && v.at.begin()->first == term(0, 0));
}

/* Prepares a factor. One linear term, or a linear sum of integers with positive coefficients,
 * stays as it is. Anything else becomes a new unknown, which equal polynomials share. */
static value factor(const value &v)
{
	static std::map<std::pair<bool, std::map<term, exact>>, value> known;
	bool is_plain = v.at.size() < 2;

	if (!v.is_real) {
		is_plain = true;
		for (const auto &[t, k] : v.at)
			is_plain = is_plain && k > 0;
	}
	for (const auto &[t, k] : v.at)
		is_plain = is_plain && t.first == 0;
	if (is_plain)
		return v;
	auto found = known.find({ v.is_real, v.at });
	if (found == known.end())
		found = known.insert({ { v.is_real, v.at },
		                       pool()[(size_t)bounds_any(range_of(v), v.is_real, v.grid)] }).first;
	return found->second;
}

static value product_of(const value &x, const value &y)
{
	value a = factor(x), b = factor(y), c = { x.is_real, a.grid + b.grid, {} };

	for (const auto &[t, k] : a.at)
		for (const auto &[u, l] : b.at) {
			term both(t.second < u.second ? t.second : u.second,
			          t.second < u.second ? u.second : t.second);

			c.at[both] += k * l;
		}
	return c;
}

/* Caches an operation's last result, because all lanes often have the same operands. */
struct memo {
	int a = -1, b = -1, c = -1, result = 0;

	template<class F> int operator()(int x, int y, int z, F work)
	{
		if (x != a || y != b || z != c) {
			result = work();
			a = x;
			b = y;
			c = z;
		}
		return result;
	}
};

/* --- integers --------------------------------------------------------------------------------- */

/* Reinterprets a double as an integer. For a fixed exponent, IEEE 754 makes this linear. */
static value as_int(int handle)
{
	const value v = pool()[(size_t)handle];
	range r;
	exact power = 1;
	int e = 0;

	if (!v.is_real)
		return v;
	r = range_of(v);
	if (r.lo > 0)
		power = bounds_power(e = exponent_of(r.lo));
	if (r.lo <= 0 || r.hi > power * 2) {
		bounds_fail("the exponent of a double is not known where its bits are read");
		r = { 1, 1 };
		power = 1;
		e = 0;
	}
	return pool()[(size_t)bounds_any({ (e + 1022 + r.lo / power) * bounds_power(52),
	                                 (e + 1022 + r.hi / power) * bounds_power(52) }, false, 0)];
}

static range modulo(range r, exact all)
{
	exact wraps = floor_of(r.lo / all) * all;

	return { r.lo - wraps, r.hi - wraps };
}

range bounds_of(int handle)
{
	range r = modulo(range_of(as_int(handle)), bounds_power(64));

	if (r.hi >= bounds_power(64)) {
		bounds_fail("an integer may exceed 64 bits");
		r = { 0, bounds_power(64) - 1 };
	}
	return r;
}

bool is_known(int handle)
{
	range r = bounds_of(handle);

	return r.lo == r.hi;
}

int int_add(int a, int b, int sign)
{
	static memo known;

	return known(a, b, sign, [&] {
		value c = sum_of(as_int(a), as_int(b), sign);

		if (is_constant(c))
			return bounds_constant(modulo(range_of(c), bounds_power(64)).lo, false);
		/* Negative terms that have not cancelled turn the result into a new unknown. */
		for (const auto &[t, k] : c.at)
			if (k < 0)
				return bounds_any(range_of(c), false, 0);
		return bounds_put(c);
	});
}

int int_mul(int a, int b)
{
	static memo known;

	return known(a, b, 0, [&] {
		return bounds_put(product_of(as_int(a), as_int(b)));
	});
}

/* Does r wrap around modulo 2^64? That is harmless for a signed number. */
static bool is_wrapped(range r)
{
	return modulo(r, bounds_power(64)).hi >= bounds_power(64);
}

int int_and(int a, int b)
{
	static memo known;

	return known(a, b, 0, [&] {
		range r = range_of(as_int(a)), s = range_of(as_int(b));

		r = is_wrapped(r) ? range{ 0, bounds_power(64) - 1 } : modulo(r, bounds_power(64));
		s = is_wrapped(s) ? range{ 0, bounds_power(64) - 1 } : modulo(s, bounds_power(64));
		if (r.lo == r.hi && s.lo == s.hi)
			return bounds_constant((exact)((uint64_t)r.lo & (uint64_t)s.lo), false);
		/* A mask 2^k - 1 leaves a value below 2^k unchanged. */
		if (s.lo == s.hi && r.hi <= s.lo && ((uint64_t)s.lo & ((uint64_t)s.lo + 1)) == 0)
			return a;
		return bounds_any({ 0, r.hi < s.hi ? r.hi : s.hi }, false, 0);
	});
}

int int_or(int a, int b, bool is_xor)
{
	range r = bounds_of(a), s = bounds_of(b);
	exact power = 1, high = r.hi > s.hi ? r.hi : s.hi;

	if (r.lo == r.hi && s.lo == s.hi)
		return bounds_constant((exact)(is_xor ? (uint64_t)r.lo ^ (uint64_t)s.lo :
		                                        (uint64_t)r.lo | (uint64_t)s.lo), false);
	if (is_xor && s.lo == s.hi && s.lo == bounds_power(64) - 1)
		return int_add(b, a, -1);
	while (power <= high)
		power *= 2;
	return bounds_any({ 0, power - 1 }, false, 0);
}

/* A word with the full 64-bit range counts as raw bits, so shifting some out is no overflow. */
int int_left(int a, unsigned int bits)
{
	range r = bounds_of(a);

	if (r.lo == 0 && r.hi == bounds_power(64) - 1)
		return bounds_any({ 0, bounds_power(64) - bounds_power((int)bits) }, false, 0);
	if (r.lo == r.hi)
		return bounds_constant((exact)((uint64_t)r.lo << bits), false);
	if (r.hi * bounds_power((int)bits) >= bounds_power(64))
		bounds_fail("an integer is shifted out of 64 bits");
	return int_mul(a, bounds_constant(bounds_power((int)bits), false));
}

int int_right(int a, unsigned int bits)
{
	static memo known;

	return known(a, (int)bits, 0, [&] {
		range r = bounds_of(a);

		return bounds_any({ floor_of(r.lo / bounds_power((int)bits)),
		                    floor_of(r.hi / bounds_power((int)bits)) }, false, 0);
	});
}

/* `exact` has only 113 bits, so 2^15 is added to cover the rounding of the upper bound. */
int wide_right(int a, unsigned int bits)
{
	range r = range_of(as_int(a));

	if (r.lo < 0 || r.hi >= bounds_power(127))
		bounds_fail("a product may exceed 127 bits");
	return bounds_any({ floor_of(r.lo / bounds_power((int)bits)),
	                    floor_of((r.hi + bounds_power(15)) / bounds_power((int)bits)) }, false, 0);
}

int int_low(int a)
{
	range r = range_of(as_int(a));

	return r.lo >= 0 && r.hi < bounds_power(64) ? a :
	       bounds_any({ 0, bounds_power(64) - 1 }, false, 0);
}

/* --- doubles ---------------------------------------------------------------------------------- */

/* Reinterprets an integer as a double (IEEE 754: 52 fraction bits, exponent bias 1023). */
static value as_real(int handle)
{
	const value v = pool()[(size_t)handle];
	exact power, e;
	range r;

	if (v.is_real || v.at.empty())
		return v;
	r = bounds_of(handle);
	e = floor_of(r.lo / bounds_power(52));
	if (r.hi > (e + 1) * bounds_power(52) || e >= 2047) {
		bounds_fail("the exponent is not known where bits are read as a double");
		return pool()[(size_t)bounds_constant(1, true)];
	}
	power = bounds_power((int)e - 1023);
	return pool()[(size_t)bounds_any({ (r.lo / bounds_power(52) - e + 1) * power,
	                                 (r.hi / bounds_power(52) - e + 1) * power }, true,
	                               (int)e - 1075)];
}

range bounds_of_real(int handle)
{
	return range_of(as_real(handle));
}

/* Rounds to a double's 53 bits. Rounding is allowed only if the exponent is fixed, as it is when
 * the code adds a large constant to split a product. The error becomes a new unknown. */
static int rounded(value v)
{
	range r = range_of(v);
	exact most = r.hi > -r.lo ? r.hi : -r.lo, power = 1;
	int e = 0;

	v.is_real = true;
	if (most <= bounds_power(53) * bounds_power(v.grid < 900 ? v.grid : 900))
		return bounds_put(v);
	if (r.lo > 0)
		power = bounds_power(e = exponent_of(r.lo));
	if (r.lo < 1 || r.hi > power * 2) {
		bounds_fail("a sum of doubles is rounded");
		return bounds_constant(1, true);
	}
	unknowns().push_back({ -bounds_power(e - 53), bounds_power(e - 53) });
	v.at[{ 0, (int)unknowns().size() - 1 }] = 1;
	v.grid = e - 52;
	return bounds_put(v);
}

int real_add(int a, int b, int sign)
{
	static memo known;

	return known(a, b, sign, [&] {
		return rounded(sum_of(as_real(a), as_real(b), sign));
	});
}

int real_fma(int a, int b, int c)
{
	static memo known;

	return known(a, b, c, [&] {
		return rounded(sum_of(product_of(as_real(a), as_real(b)), as_real(c), 1));
	});
}

/* --- either ----------------------------------------------------------------------------------- */

int either(int a, int b)
{
	bool is_real = pool()[(size_t)a].is_real || pool()[(size_t)b].is_real;
	const value x = is_real ? as_real(a) : as_int(a), y = is_real ? as_real(b) : as_int(b);
	range r = range_of(x), s = range_of(y);

	if (a == b)
		return a;
	r = { r.lo < s.lo ? r.lo : s.lo, r.hi > s.hi ? r.hi : s.hi };
	return bounds_any(r, is_real, x.grid < y.grid ? x.grid : y.grid);
}
