"""Print the versions of the distributions that the arguments name, as JSON. Omits any that is not installed."""

import json
import sys
from contextlib import suppress
from importlib.metadata import PackageNotFoundError, version

if __name__ == "__main__":
    versions = {}
    for name in sys.argv[1:]:
        with suppress(PackageNotFoundError):
            versions[name] = version(name)
    print(json.dumps(versions))
