"""The web dashboard. Pages are rendered on the server and work without JavaScript.

Each view takes a `PageContext` and returns a `Page`, `Redirect` or `Download`. `site.py` routes requests to the views.
"""
