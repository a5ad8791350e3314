import os
import sysconfig
from typing import Any

from cauli import Cauli
from redis import Redis

from bench.batching import LIMIT_SECS
from bench.batching.apps import HAS_RESULT, LOCATION, handle_async

app = Cauli(redis_url=LOCATION)
embed = app.task(name="embed", store_result=HAS_RESULT)(handle_async)
redis = Redis.from_url(LOCATION)


async def send(number: int, text: str) -> Any:
    return embed.delay(number, text)


async def send_many(calls: list[tuple[int, str]]) -> None:
    app.enqueue_many([(embed, arguments) for arguments in calls])


async def count_unfinished() -> int:
    return sum(group["pending"] for group in redis.xinfo_groups("cauli:q:default"))


async def read_result(job: Any) -> list[float]:
    return job.get(timeout=LIMIT_SECS)


if __name__ == "__main__":
    os.environ["LD_LIBRARY_PATH"] = sysconfig.get_config_var("LIBDIR")  # the worker embeds this interpreter
    os.execlp("cauli-worker", "cauli-worker", "--procs=2", f"--app={__spec__.name}:app", f"--redis-url={LOCATION}")
