"""The private modules behind `Queue`: argument checks, waits, throttling and the choice of an engine."""
