package io.parley.node.admin;

import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import io.parley.replica.UserCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The cluster's users on a replica in memory. */
final class UserReplica {
  private final Replica replica = Replicas.open("n1");
  final ClusterUsers users =
      new ClusterUsers(this::live, (name, cell) -> write(cell), name -> Optional.empty(), () -> 0);

  List<NamedCell> live() {
    return replica
        .store()
        .named(replica.state().current(), 0, Long.MAX_VALUE - 1, 100, Long.MAX_VALUE)
        .stream()
        .filter(NamedCell::live)
        .toList();
  }

  Changes write(Function<Stamp, UserCell> cell) {
    List<Changes> commits = new ArrayList<>();
    Replicas.write(
        replica,
        batch -> {
          batch.write(cell);
          commits.add(batch.changes());
        });
    users.committed(commits.get(0));
    return commits.get(0);
  }
}
