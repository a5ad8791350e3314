"""Makes this directory's helper modules importable; pytest's importlib mode does not add it to sys.path."""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).parent))
