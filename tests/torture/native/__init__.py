"""The C++ core under sanitizers and libFuzzer."""
