"""The extension modules that are compiled from ext/, and utilities that import no other part. None is public API."""
