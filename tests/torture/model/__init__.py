"""Long runs of the model-based tests in tests/model."""
