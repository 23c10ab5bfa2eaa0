package io.parley.persistence;

import io.parley.it.Tier;
import io.parley.postgres.SharedPostgres;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the repairs on PostgreSQL too. */
@ExtendWith(SharedPostgres.class)
@Tag(Tier.FULL)
class PostgresRepairTest extends RepairTest {
  @Override
  Database create(String node) throws SQLException {
    return node.equals("b") ? Database.postgres() : super.create(node);
  }
}
