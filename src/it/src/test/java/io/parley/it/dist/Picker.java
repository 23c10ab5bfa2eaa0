package io.parley.it.dist;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.client.Checkpoint;
import io.parley.client.Checkpoints;
import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.EventLog;
import io.parley.client.Parley;
import io.parley.it.support.Eventually;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * An instance of the {@link Depot} that counts the ordered units of one item. Its checkpoints have
 * the count and the cursor, so that it counts each order once, however often it crashes.
 */
@NullMarked
final class Picker {
  final String item;
  private final EventLog orders;
  private final Checkpoints checkpoints;
  private String cursor = "";
  private int units;

  /** Recovers from the latest complete checkpoint, if there is one. */
  Picker(Parley parley, String item) {
    this.item = item;
    this.orders = parley.stream(Depot.NAME);
    this.checkpoints = parley.checkpoints(Depot.NAME).withTimeout(Eventually.DEADLINE);
    Optional<Checkpoint> latest = checkpoints.latest();
    if (latest.isPresent()) {
      String[] state = new String(checkpoints.state(latest.get().id(), item), UTF_8).split(" ", 2);
      units = Integer.parseInt(state[0]);
      cursor = state[1];
    }
  }

  int units() {
    return units;
  }

  void catchUp() {
    EventLog.Page page;
    do {
      page = orders.read(cursor, 100);
      for (Entry entry : page.entries()) {
        String[] line = entry.as(Codec.text()).split(" ", 2);
        units += line[1].equals(item) ? Integer.parseInt(line[0]) : 0;
      }
      cursor = page.next();
    } while (page.more());
  }

  void save(int round) {
    String id = Depot.NAME + "-" + round;
    checkpoints.open(id, StockBook.ITEMS);
    checkpoints.submit(id, item, round, (units + " " + cursor).getBytes(UTF_8));
  }
}
