"""A worker from its start to its exit: its state, the loop of `run` and the stop sequence."""
