"""Scopes, which isolate tenants, and the text that names them. A scope is the 32-byte prefix of every job key."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Self
from uuid import UUID, uuid5

from telha_queue._internal.text import unprintable
from telha_queue.errors import InvalidScope, short_repr

NIL = UUID(int=0)
SCOPE_BYTES = 32
MAX_NAME_BYTES = 255

# Names are hashed to tenant ids in a private UUIDv5 namespace, so they cannot collide with another system's ids.
_NAMESPACE = UUID("6f1d0c5e-7d5b-5c39-9a0e-3d1f4c3c7a51")
UUID_TEXT = re.compile(r"[0-9a-f]{8}-?([0-9a-f]{4}-?){3}[0-9a-f]{12}", re.IGNORECASE)
_TENANT_TEXT = re.compile(f"{UUID_TEXT.pattern}(/{UUID_TEXT.pattern})?", re.IGNORECASE)
_LIKE_A_UUID = re.compile(r"[0-9a-f]{6,}(-[0-9a-f]*){3,}|[0-9a-f]{24,}", re.IGNORECASE)


class Scope:
    """A space within a tenant, or the system scope. Immutable; two scopes are equal if their keys are.

    Use `Scope.tenant`, `Scope.named` or `Scope.SYSTEM`. `key` is the 32-byte prefix of the scope's rows. `name` is the
    string passed to `Scope.named`, or None. A job's scope includes the name if the store has recorded it.
    """

    __slots__ = ("key", "name")
    SYSTEM: Scope
    key: bytes
    name: str | None

    def __new__(cls, key: bytes, name: str | None = None) -> Self:
        if type(key) is not bytes:
            raise InvalidScope(
                f"a scope key must be {SCOPE_BYTES} bytes, not {type(key).__name__}; use Scope.named or Scope.tenant"
            )
        if len(key) != SCOPE_BYTES:
            raise InvalidScope(f"a scope key must be {SCOPE_BYTES} bytes, not {len(key)}")
        if key[:16] == NIL.bytes and key[16:] != NIL.bytes:
            raise InvalidScope("the nil tenant has no spaces: it is the system scope")
        if name is not None:
            name = _validate_name(name)
            if key != _key_of(name):
                raise InvalidScope("the scope name does not match the key; use Scope.named")
        scope = super().__new__(cls)
        object.__setattr__(scope, "key", key)
        object.__setattr__(scope, "name", name)
        return scope

    @classmethod
    def tenant(cls, tenant_id: UUID, space_id: UUID = NIL) -> Scope:
        """Return the scope for a tenant and space. Raises InvalidScope for the nil tenant, which is reserved."""
        tenant, space = uuid_as_bytes(tenant_id), uuid_as_bytes(space_id)
        if tenant is None or space is None:
            invalid = tenant_id if tenant is None else space_id
            raise InvalidScope(f"tenant_id and space_id must be uuid.UUID values, not {type(invalid).__name__}")
        if tenant == NIL.bytes:
            raise InvalidScope("the nil UUID is the system scope, not a tenant")
        return cls(tenant + space)

    @classmethod
    def named(cls, name: str) -> Scope:
        """Derive a tenant scope from a name of 1 to 255 printable bytes. The same name always gives the same scope.

        The store records the name when the first job is enqueued with it, and `Queue.scopes` returns it.
        """
        checked = _validate_name(name)
        scope = cls(_key_of(checked))
        object.__setattr__(scope, "name", checked)
        return scope

    @property
    def is_system(self) -> bool:
        """Whether this is the scope reserved for deployment-wide work."""
        return self.key == bytes(SCOPE_BYTES)

    @property
    def tenant_id(self) -> UUID:
        """The tenant; nil for the system scope."""
        return UUID(bytes=self.key[:16])

    @property
    def space_id(self) -> UUID:
        """The space; nil when the tenant has only one."""
        return UUID(bytes=self.key[16:])

    if not TYPE_CHECKING:  # with __getattr__, type checkers would accept any attribute

        def __getattr__(self, name: str) -> Any:
            """Raise InvalidScope for an uninitialized instance created with `object.__new__`."""
            if name in Scope.__slots__:
                raise InvalidScope("uninitialized Scope; create it with Scope.named, Scope.tenant or Scope(key)")
            raise AttributeError(f"a Scope has no attribute {name!r}", name=name, obj=self)

    def __setattr__(self, name: str, value: object) -> None:
        raise AttributeError("a Scope is immutable")

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.key, self.name)

    def __eq__(self, other: object) -> bool:
        return self.key == other.key if isinstance(other, Scope) else NotImplemented

    def __hash__(self) -> int:
        return hash(self.key)

    def __str__(self) -> str:
        if self.is_system:
            return "system"
        if self.name is not None:
            return self.name
        return str(self.tenant_id) if self.space_id.int == 0 else f"{self.tenant_id}/{self.space_id}"

    def __repr__(self) -> str:
        return f"<Scope {self}>"


def scope_as_stored(key: bytes, name: str | None) -> Scope:
    """Build a scope from a stored key and name, dropping the name if it is corrupt."""
    try:
        return Scope(key, name)
    except InvalidScope:
        return Scope(key)


def warn_if_lookalike(name: str, scope_of: Callable[[bytes], Scope]) -> None:
    """Log a warning if `name` is new and differs from a stored name only by normalization or outer spaces.

    `scope_of` looks up a key. Only likely spellings are tried, so the cost is independent of the number of scopes.
    """
    if scope_of(_key_of(name)).name is not None:
        return
    bare = name.strip()
    forms = {bare, *(unicodedata.normalize(form, bare) for form in ("NFC", "NFD", "NFKC"))}
    for other in sorted({spelling for form in forms for spelling in (form, f"{form} ", f" {form}")} - {name}):
        if scope_of(_key_of(other)).name is not None:
            import logging  # slow to import, and rarely needed

            logging.getLogger("telha_queue").warning(
                "new scope %a differs from scope %a only by Unicode normalization or outer spaces; "
                "they are separate scopes, so use one spelling if they are the same tenant",
                name,
                other,
            )
            return


_uuid_int = vars(UUID)["int"].__get__


def uuid_as_bytes(value: UUID) -> bytes | None:
    """Return the 16 bytes of a UUID, or None if it is invalid. Reads the slot directly to bypass subclass overrides."""
    try:
        return int.to_bytes(_uuid_int(value, UUID), 16, "big")
    except (TypeError, AttributeError, OverflowError):  # not a UUID, uninitialized, or wider than 128 bits
        return None


def exact_text(value: str) -> str | None:
    """Convert to a plain str, so that a subclass cannot bypass validation. Returns None for other types."""
    try:
        return str.__str__(value)
    except TypeError:
        return None


def _validate_name(name: str) -> str:
    text = exact_text(name)
    if text is None:
        raise InvalidScope(f"a scope name must be a str, not {type(name).__name__}")
    if not text.isprintable() and (char := unprintable(text)):
        raise InvalidScope(f"a scope name must be printable text, not {short_repr(text)}; remove {char}")
    if not 0 < len(text.encode()) <= MAX_NAME_BYTES:
        raise InvalidScope(f"a scope name must be printable text of 1 to {MAX_NAME_BYTES} bytes")
    return text


def _key_of(name: str) -> bytes:
    return uuid5(_NAMESPACE, name).bytes + NIL.bytes


Scope.SYSTEM = Scope(bytes(SCOPE_BYTES))


def is_tenant_text(text: str) -> bool:
    """Whether `scope_of` reads a string as a tenant UUID or as `tenant/space`."""
    return _TENANT_TEXT.fullmatch(text) is not None


def scope_of(text: str) -> Scope:
    """Parse `system`, a tenant UUID, `tenant/space` or a scope name. Raises InvalidScope."""
    if text == "system":
        return Scope.SYSTEM
    parts = text.split("/")
    if is_tenant_text(text):
        return Scope.tenant(*map(UUID, parts))
    if any(UUID_TEXT.fullmatch(part) or _LIKE_A_UUID.fullmatch(part) for part in parts):
        # Treating a mistyped UUID as a name would silently select a different scope.
        raise InvalidScope(
            f"scope {short_repr(text)} looks like a UUID but is malformed; use system, UUID, UUID/UUID or a name"
        )
    return Scope.named(text)


def key_form(scope: Scope) -> str:
    """Return `system`, the tenant UUID or `tenant/space`, ignoring any name."""
    return str(Scope(scope.key))


def label(scope: Scope) -> str:
    """Return a string that parses back to the same scope: its name if that does, otherwise its key form."""
    try:
        return str(scope if scope_of(str(scope)) == scope else Scope(scope.key))
    except InvalidScope:  # a name that looks like a UUID
        return key_form(scope)
