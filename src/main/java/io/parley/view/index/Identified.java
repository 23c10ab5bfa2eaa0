package io.parley.view.index;

import io.parley.replica.internal.IdWindow;
import io.parley.view.Sighting;
import io.parley.view.index.ViewRow.Status;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a row with an identity has to compare with the other rows of that identity.
 *
 * @param ofSite whether the entry is a copy from a site
 */
public record Identified(Sighting sighting, IdWindow window, boolean ofSite) {
  /** As {@link Sighting#fate}. A rejected entry is told apart later. */
  public Status status(List<Sighting> others) {
    return switch (sighting.fate(window, ofSite, others)) {
      case REPEATED -> Status.DUPLICATE;
      case CONFLICT -> Status.CONFLICT;
      default -> Status.COUNTED;
    };
  }

  Bytes.Writer write(Bytes.Writer out) {
    out.bytes(sighting.write(ByteBuffer.allocate(Sighting.BYTES)).array())
        .natural(ofSite ? 1 : 0)
        .natural(window.retention())
        .natural(window.unheard().size());
    new TreeMap<>(window.unheard()).forEach((node, since) -> out.text(node).natural(since));
    return out;
  }

  static Identified read(Bytes.Reader in) {
    Sighting sighting = Sighting.read(ByteBuffer.wrap(in.key().bytes()));
    boolean ofSite = in.count() == 1;
    long retention = in.natural();
    Map<String, Long> unheard = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      unheard.put(in.name(), in.natural());
    }
    return new Identified(sighting, new IdWindow(retention, unheard), ofSite);
  }
}
