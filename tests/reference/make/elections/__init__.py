"""
Small elections that together use every rule since format 2, filed by subject. Each function takes a
seed. Some set `reported`: what verifiers must say besides the counts, worked out by hand from the
specification. The elections of format 1 are in ../scenarios.py.
"""
