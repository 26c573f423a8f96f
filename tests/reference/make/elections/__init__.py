"""
Small elections that together use every rule since format 2, filed by subject. Each function takes a
seed. Some set `reported`: what verifiers must say besides the counts, worked out by hand from the
specification. Format 2 has its own clauses (protocol.md A1 to A3), and the elections of
format 1 are in ../scenarios.py.
"""
