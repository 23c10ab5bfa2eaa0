package io.parley.app.site.service.transfer;

import io.parley.app.site.LinkException;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.Prefixes;
import io.parley.app.site.proto.Register;
import io.parley.app.site.proto.RegisterPage;
import io.parley.app.site.proto.RegisterState;
import io.parley.replica.RegisterCell;
import io.parley.replica.WriteBatch;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a site's registers under some name prefixes equal to those of headquarters. It applies the
 * pages that {@link RegisterSender} makes. If the hashes of the two ends still differ afterwards,
 * it asks for a full listing, and deletes the registers that the listing lacks.
 */
public record RegisterReceiver(Host host, RegisterIndex index) {
  private static final String STATE = "link/registers";
  private static final String PREFIXES = "link/prefixes";
  private static final int DELETIONS = 2048;
  private static final String FORMER = "link/former-prefixes";
  private static final int MAX_FORMER = 100;

  /**
   * A prefix that headquarters no longer sends. The registers that were written under it up to a
   * time are copies, so they do not count as the site's own if the prefix is sent again.
   */
  private record Former(long until, String prefix) {
    static Former parse(String text) {
      String[] parts = text.split(" ", 2);
      return new Former(Long.parseLong(parts[0]), parts[1]);
    }

    String text() {
      return until + " " + prefix;
    }

    boolean hasCopied(String name, RegisterIndex.Value value) {
      return name.startsWith(prefix) && value.stamp().timestamp() <= until;
    }
  }

  /** The prefixes whose registers are all from headquarters. */
  public List<String> accepted() {
    return texts(PREFIXES);
  }

  private List<String> texts(String record) {
    return host.records().latest(record, Prefixes.getDefaultInstance()).getAllList();
  }

  /** Takes over prefixes, unless that would replace the site's own registers. */
  public void accept(List<String> prefixes) {
    List<String> before = accepted();
    if (before.equals(prefixes)) {
      return;
    }
    long now = host.now();
    List<Former> former = formerAfter(prefixes);
    Set<String> own =
        index
            .select(
                prefixes,
                "",
                (name, one) ->
                    one.isLive(now)
                        && before.stream().noneMatch(name::startsWith)
                        && former.stream().noneMatch(old -> old.hasCopied(name, one)),
                1)
            .keySet();
    if (!own.isEmpty()) {
      throw new LinkException(
          LinkException.CONFLICT,
          "Headquarters sends the registers %s, but this site has its own there, such as \"%s\". Delete those, or send another prefix"
              .formatted(prefixes, own.iterator().next()));
    }
    host.apply(
        batch -> {
          // The cursor is dropped, because it says nothing about new prefixes. The writes that the
          // site has seen stay, so that no node of headquarters sends it older values.
          SharedRecords.write(
              batch, STATE, RegisterState.newBuilder().addAllSeen(state().getSeenList()).build());
          if (!former.isEmpty()) {
            List<String> texts = former.stream().map(Former::text).toList();
            SharedRecords.write(batch, FORMER, Prefixes.newBuilder().addAllAll(texts).build());
          }
          SharedRecords.write(batch, PREFIXES, Prefixes.newBuilder().addAllAll(prefixes).build());
        });
  }

  private List<Former> formerAfter(List<String> next) {
    // The state is written after each page of copies.
    long copied = host.records().written(STATE);
    return Stream.concat(
            accepted().stream()
                .filter(one -> !next.contains(one))
                .map(one -> new Former(copied, one)),
            texts(FORMER).stream().map(Former::parse))
        .limit(MAX_FORMER)
        .toList();
  }

  private RegisterState state() {
    return host.records().latest(STATE, RegisterState.getDefaultInstance());
  }

  /** Says in a request what the site has. */
  public void describe(DownRequest.Builder request) {
    request
        .setRegisters(state())
        .setRegisterHash(index.summary(accepted(), request.getTime()).hash());
  }

  /** Applies the response to a request. */
  public void apply(DownRequest request, RegisterPage page) {
    List<String> prefixes = request.getRules().getRegistersList();
    Set<String> names = new HashSet<>();
    for (Register item : page.getItemsList()) {
      if (prefixes.stream().noneMatch(item.getName()::startsWith)) {
        throw new LinkException(
            LinkException.FORBIDDEN,
            "register: got \"%s\", want one below %s".formatted(item.getName(), prefixes));
      }
      names.add(item.getName());
    }
    RegisterState next = page.getState();
    // A listing has all registers in its range of names, so the others in that range are deleted.
    // The loop takes them in portions, and ends when none is left.
    while (page.getListed()) {
      Set<String> gone =
          index
              .select(
                  prefixes,
                  request.getRegisters().getAfter(),
                  (name, one) ->
                      !one.deleted()
                          && !names.contains(name)
                          && (!next.getListing() || name.compareTo(next.getAfter()) <= 0),
                  DELETIONS)
              .keySet();
      if (gone.isEmpty()) {
        break;
      }
      host.apply(batch -> gone.forEach(batch::delete));
    }
    host.commit(
        batch -> {
          page.getItemsList().forEach(item -> stage(batch, item));
          return SharedRecords.write(batch, STATE, next);
        },
        page.getSerializedSize());
    if (!page.getListed() && index.summary(prefixes, request.getTime()).hash() != page.getHash()) {
      host.put(STATE, next.toBuilder().setListing(true).build());
    }
  }

  /** Writes only what differs, so that watchers see no other change. */
  private void stage(WriteBatch batch, Register item) {
    RegisterCell present = batch.register(item.getName()).filter(RegisterCell::live).orElse(null);
    byte[] value = item.getValue().toByteArray();
    if (item.getMediaType().isEmpty()
        || (item.getExpires() > 0 && item.getExpires() <= batch.now())) {
      if (present != null) {
        batch.delete(item.getName());
      }
    } else if (present == null
        || !item.getMediaType().equals(present.mediaType())
        || !Arrays.equals(value, present.value())
        || item.getExpires() != present.expires()) {
      host.data()
          .registers()
          .copy(batch, item.getName(), item.getMediaType(), value, item.getExpires());
    }
  }
}
