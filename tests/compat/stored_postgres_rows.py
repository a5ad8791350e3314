"""Record on PostgreSQL what release 0.8.0 added to the rows: `python -m tests.compat.stored_postgres_rows`.

That release wrote `stored/postgres_5_workflows/rows.sql`. Never regenerate it. It has the jobs of the directories
`format_1_replaced`, `format_1_order`, `format_1_trees` and `format_1_agent_layouts`.
"""

import pytest

from tests.compat import stored_agent, stored_order, stored_replaced, stored_trees
from tests.compat.stored_postgres import rows_of
from tests.compat.stored_queue import STORED
from tests.compat.stored_workflows import record_dump

if __name__ == "__main__":
    stored_trees.make_gathers_large(pytest.MonkeyPatch())
    text = record_dump(stored_replaced.record, stored_order.record, stored_trees.record, stored_agent.record)
    (target := STORED / "postgres_5_workflows").mkdir()
    (target / "rows.sql").write_text(rows_of(text))
