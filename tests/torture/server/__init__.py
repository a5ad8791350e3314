"""Malformed and unauthorized requests to the server."""
