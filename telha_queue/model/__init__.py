"""Python reference implementations of the compiled state machine, record codec and lease keeper."""
