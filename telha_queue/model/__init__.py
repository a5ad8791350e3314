"""Python reference implementation of the compiled state machine, and the record fields that it works on."""
