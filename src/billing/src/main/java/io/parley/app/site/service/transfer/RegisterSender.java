package io.parley.app.site.service.transfer;

import com.google.protobuf.ByteString;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.Ref;
import io.parley.app.site.proto.Register;
import io.parley.app.site.proto.RegisterPage;
import io.parley.app.site.proto.RegisterState;
import io.parley.crdt.VersionVector;
import io.parley.replica.RegisterCell;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sends headquarters' registers to a site. It first sends the registers that have changed since the
 * site's cursor. If the site's hash still differs, it sends a full listing in pages. Changes alone
 * would not do, because the tombstones of deleted registers may be gone before an offline site
 * returns. Thread-safe.
 */
public record RegisterSender(Host host, RegisterIndex index) {
  private static final int PAGE = 2048;

  /**
   * The next page; empty if the site has the same registers.
   *
   * @param request the caller must ensure that this node has all writes that the site has seen, or
   *     the page could hold older values
   */
  public Optional<RegisterPage> next(DownRequest request, List<String> prefixes, int bytes) {
    RegisterState state = request.getRegisters();
    long time = request.getTime();
    RegisterIndex.Summary all = index.summary(prefixes, time);
    if (!state.getListing() && all.hash() == request.getRegisterHash()) {
      return Optional.empty();
    }
    List<Ref> writes = Wire.refs(all.writes());
    RegisterState.Builder next = RegisterState.newBuilder().addAllSeen(writes);
    if (!state.getListing()) {
      VersionVector cursor = Wire.vector(state.getCursorList());
      Set<String> changed =
          index
              .select(
                  prefixes,
                  "",
                  (name, one) -> one.stamp().version() > cursor.get(one.stamp().origin()),
                  PAGE + 1)
              .keySet();
      // Changes are sent only if all of them fit into one page. Otherwise a listing begins.
      List<Register> items = changed.size() > PAGE ? List.of() : read(changed, bytes);
      if (!items.isEmpty() && items.size() == changed.size()) {
        return Optional.of(
            RegisterPage.newBuilder()
                .addAllItems(items)
                .setState(next.addAllCursor(writes))
                .setHash(all.hash())
                .build());
      }
    }
    String after = state.getAfter();
    Set<String> names =
        index.select(prefixes, after, (name, one) -> one.isLive(time), PAGE).keySet();
    List<Register> items = read(names, bytes);
    // A listing keeps the cursor of its first page, so that changes during it are sent afterwards.
    next.addAllCursor(after.isEmpty() ? writes : state.getCursorList());
    if (items.size() == PAGE || items.size() < names.size()) {
      next.setListing(true).setAfter(items.get(items.size() - 1).getName());
    }
    return Optional.of(
        RegisterPage.newBuilder().addAllItems(items).setState(next).setListed(true).build());
  }

  /** Stops after the value that reaches the size. */
  private List<Register> read(Set<String> names, int bytes) {
    List<Register> items = new ArrayList<>();
    int left = bytes;
    for (Iterator<String> all = names.iterator(); all.hasNext() && left > 0; ) {
      Register.Builder item = Register.newBuilder().setName(all.next());
      RegisterCell cell = host.store().only(RegisterCell.KIND, item.getName()).orElse(null);
      if (cell != null && cell.mediaType() != null && cell.value() != null) {
        item.setMediaType(cell.mediaType())
            .setValue(ByteString.copyFrom(cell.value()))
            .setExpires(cell.expires());
      }
      items.add(item.build());
      left -= items.get(items.size() - 1).getSerializedSize();
    }
    return items;
  }
}
