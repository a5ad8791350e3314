"""Python reference implementations of the state machine and the record codec."""
