/*
 * bounds.hh: interval arithmetic that replaces uint64_t, double and the lanes of AVX2 and SSE2.
 * test_bounds compiles crypto/group/ with these types, to prove the limb bounds in its comments.
 *
 * A value is a polynomial of degree at most two in variables ("unknowns") that each have a range.
 * So a - a is exactly 0, and the rounding errors of a product's two halves cancel. Values are
 * stored in a pool, and the code under test copies only a handle (an index), which survives memcpy
 * and casts. Lanes may share an unknown, because no operation combines two lanes.
 *
 * A proof fails if an integer may exceed 64 bits or a factor 32, if a sum of doubles may be rounded
 * unintentionally, or if code reads the bits of a double whose exponent is not known.
 */
#ifndef KALPIS_TESTS_BOUNDS_H
#define KALPIS_TESTS_BOUNDS_H

#include <cstdint>
#include <cstdio>
#include <cstring>
#include <initializer_list>
#include <type_traits>

typedef __float128 exact;      /* 113 bits: more than any constant or product here has */
struct range {
	exact lo, hi;
};

extern const char *bounds_step;          /* what is being proved */
extern unsigned int bounds_errors;

void bounds_fail(const char *why);

/* --- polynomials ------------------------------------------------------------------------------ */

exact bounds_power(int n);               /* 2^n */
int bounds_constant(exact v, bool is_real);
int bounds_any(range r, bool is_real, int grid);
range bounds_of(int handle);              /* as an unsigned integer */
range bounds_of_real(int handle);

int int_add(int a, int b, int sign);
int int_mul(int a, int b);
int int_and(int a, int b);
int int_or(int a, int b, bool is_xor);
int int_left(int a, unsigned int bits);
int int_right(int a, unsigned int bits);
int wide_right(int a, unsigned int bits);   /* shifts a 128-bit integer */
int int_low(int a);                      /* the lower 64 of 128 bits */
int real_add(int a, int b, int sign);
int real_fma(int a, int b, int c);
int either(int a, int b);                /* a value whose range covers both */
bool is_known(int a);                    /* is it a constant? */

/* --- uint64_t and unsigned __int128 ----------------------------------------------------------- */

template<class T> constexpr bool is_integer = std::is_enum_v<T> ||
                                              (std::is_integral_v<T> && !std::is_same_v<T, bool>);
#define IF_INTEGER(T) template<class T, class = std::enable_if_t<is_integer<T>>>

struct bounded {
	int handle;

	bounded() = default;
	IF_INTEGER(T) bounded(T v) : handle(bounds_constant((exact)(uint64_t)v, false)) {}
	explicit bounded(bool v) : bounded((int)v) {}
	static bounded of(int handle) { bounded w; w.handle = handle; return w; }
	explicit operator bool() const { return !is_known(handle) || bounds_of(handle).lo != 0; }
	IF_INTEGER(T) explicit operator T() const { return (T)(uint64_t)bounds_of(handle).lo; }
	bounded &operator+=(bounded b) { return *this = of(int_add(handle, b.handle, 1)); }
	bounded &operator-=(bounded b) { return *this = of(int_add(handle, b.handle, -1)); }
	bounded &operator*=(bounded b) { return *this = of(int_mul(handle, b.handle)); }
	bounded &operator/=(bounded b) { return *this = (uint64_t)*this / (uint64_t)b; }
	bounded &operator&=(bounded b) { return *this = of(int_and(handle, b.handle)); }
	bounded &operator|=(bounded b) { return *this = of(int_or(handle, b.handle, false)); }
	bounded &operator^=(bounded b) { return *this = of(int_or(handle, b.handle, true)); }
	bounded &operator<<=(unsigned int n) { return *this = of(int_left(handle, n)); }
	bounded &operator>>=(unsigned int n) { return *this = of(int_right(handle, n)); }
	bounded operator~() const { return bounded(UINT64_MAX) -= *this; }
	bounded operator-() const { return of(int_add(0, handle, -1)); }
};

/* At least one operand is `bounded`; the other may be any integer. */
template<class A, class B> constexpr bool has_bounded = std::is_same_v<A, bounded> ||
                                                        std::is_same_v<B, bounded>;
#define WITH_BOUNDED template<class A, class B, class = std::enable_if_t<has_bounded<A, B>>>
#define BINARY(op) \
	WITH_BOUNDED bounded operator op(A a, B b) { return bounded(a) op##= bounded(b); }
BINARY(/) BINARY(+) BINARY(-) BINARY(*) BINARY(&) BINARY(|) BINARY(^)
#define IS_BOUNDED template<class A, class T, class = std::enable_if_t<std::is_same_v<A, bounded>>>
IS_BOUNDED bounded operator<<(A a, T n) { return a <<= (unsigned int)n; }
IS_BOUNDED bounded operator>>(A a, T n) { return a >>= (unsigned int)n; }
/* == and > are true only if they hold for all values in the ranges. */
WITH_BOUNDED bool operator==(A a, B b)
{
	return is_known(bounded(a).handle) && is_known(bounded(b).handle) &&
	       bounds_of(bounded(a).handle).lo == bounds_of(bounded(b).handle).lo;
}
WITH_BOUNDED bool operator>(A a, B b)
{
	return bounds_of(bounded(a).handle).lo > bounds_of(bounded(b).handle).hi;
}
WITH_BOUNDED bool operator!=(A a, B b) { return !(a == b); }

struct wide {
	int handle;

	wide() = default;
	wide(bounded a) : handle(a.handle) {}
	static wide of(int handle) { wide w; w.handle = handle; return w; }
	explicit operator bounded() const { return bounded::of(int_low(handle)); }
};
static inline wide operator*(wide a, bounded b) { return wide::of(int_mul(a.handle, b.handle)); }
static inline wide operator+(wide a, wide b) { return wide::of(int_add(a.handle, b.handle, 1)); }
static inline wide operator>>(wide a, int n)
{
	return wide::of(wide_right(a.handle, (unsigned int)n));
}

/* --- double ----------------------------------------------------------------------------------- */

struct bounded_double {
	int handle;

	bounded_double() = default;
	template<class T, class = std::enable_if_t<std::is_arithmetic_v<T>>>
	bounded_double(T v) : handle(bounds_constant((exact)v, true)) {}
	static bounded_double of(int handle) { bounded_double r; r.handle = handle; return r; }
};

/* Converts implicitly to any pointer, as void * does in C. */
struct any_pointer {
	void *at;

	template<class T> operator T *() const { return (T *)at; }
};

#endif
