"""One adapter per peer. Adapters import third-party packages lazily, so a missing package affects only its peer."""

from bench.peers.adapters.beanstalkd import Beanstalkd
from bench.peers.adapters.huey_sqlite import HueySqlite
from bench.peers.adapters.lite_queue import LiteQueue
from bench.peers.adapters.naive_rocksdb import NaiveRocksDB
from bench.peers.adapters.persist_queue import PersistQueue
from bench.peers.adapters.postgresql import PostgreSQL
from bench.peers.adapters.redis_streams import RedisStreams
from bench.peers.adapters.telha import Telha
from bench.peers.protocol import Peer

SUBJECT: Peer = Telha()
PEERS: tuple[Peer, ...] = (
    Beanstalkd(),
    RedisStreams(),
    PostgreSQL(),
    NaiveRocksDB(),
    PersistQueue(),
    LiteQueue(),
    HueySqlite(),
)
