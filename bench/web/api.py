"""Serve a FastAPI route that enqueues one task: python -m bench.web.api APP SOCKET."""

import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from importlib import import_module

import uvicorn
from fastapi import FastAPI

from bench.web import LIMIT_SECS


def main(app_name: str, socket: str) -> None:
    app = import_module(app_name)

    @asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[None]:
        await app.connect()
        await app.send(0)
        yield

    api = FastAPI(lifespan=lifespan)

    @api.post("/jobs/{number}", status_code=204)
    async def submit(number: int) -> None:
        await app.send(number)

    uvicorn.run(api, uds=socket, log_level="warning", timeout_keep_alive=LIMIT_SECS)


if __name__ == "__main__":
    main(*sys.argv[1:])
