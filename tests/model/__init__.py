"""Model-based tests: random operations run on an engine and on the in-memory reference, which must agree byte for byte.

    rules.py       the operations; to cover a new one, add a rule there
    machine.py     runs each call on both queues and compares results and stored state
    invariants.py  properties taken from the documentation, which catch a bug that both engines share
    driver.py      generates, runs and shrinks step sequences

The tests here run short sequences. `make torture ARGS="--only model"` runs many more, with crashes.
"""
