"""A pydantic-ai agent under kills."""
