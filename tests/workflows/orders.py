"""A model of SQLAlchemy, for the steps that take its objects."""

from sqlalchemy.orm import DeclarativeBase, Mapped, make_transient_to_detached, mapped_column


class Base(DeclarativeBase):
    pass


class Order(Base):
    __tablename__ = "orders"

    id: Mapped[int] = mapped_column(primary_key=True)
    is_paid: Mapped[bool] = mapped_column(default=False)

    def charge(self) -> int:
        return self.id


def saved(order_id):
    """Return an order as a closed session leaves it. Reading `is_paid` would raise."""
    make_transient_to_detached(order := Order(id=order_id))
    return order


def charge(order) -> int:
    return order.id
