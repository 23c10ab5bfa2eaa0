package io.parley.app.site.exchange;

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

/** Keeps a site's registers under some prefixes equal to those of headquarters. */
public record RegisterReceiver(ExchangeHost host, RegisterIndex index) {
  private static final String STATE = "link/registers";
  private static final String PREFIXES = "link/prefixes";
  private static final int DELETIONS = 2048;

  /** The prefixes whose registers are all from headquarters. */
  public List<String> accepted() {
    return host.records()
        .get(PREFIXES, Prefixes.parser())
        .latest()
        .<List<String>>map(Prefixes::getAllList)
        .orElse(List.of());
  }

  /** Takes over prefixes, unless that would replace the site's own registers. */
  public void accept(List<String> prefixes) {
    List<String> before = accepted();
    if (before.equals(prefixes)) {
      return;
    }
    long now = host.now();
    Set<String> own =
        index
            .select(
                prefixes,
                "",
                (name, one) -> one.isLive(now) && before.stream().noneMatch(name::startsWith),
                1)
            .keySet();
    if (!own.isEmpty()) {
      throw new LinkException(
          LinkException.CONFLICT,
          "Headquarters sends the registers %s, but this site has its own there, such as \"%s\". Delete those, or send another prefix"
              .formatted(prefixes, own.iterator().next()));
    }
    host.commit(
        batch -> {
          SharedRecords.write(
              batch, STATE, RegisterState.newBuilder().addAllSeen(state().getSeenList()).build());
          return SharedRecords.write(
              batch, PREFIXES, Prefixes.newBuilder().addAllAll(prefixes).build());
        });
  }

  private RegisterState state() {
    return host.records()
        .get(STATE, RegisterState.parser())
        .latest()
        .orElse(RegisterState.getDefaultInstance());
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
      host.commit(batch -> gone.stream().map(batch::delete).toList());
    }
    host.commit(
        batch -> {
          page.getItemsList().forEach(item -> stage(batch, item));
          return SharedRecords.write(batch, STATE, next);
        },
        page.getSerializedSize());
    if (!page.getListed() && index.summary(prefixes, request.getTime()).hash() != page.getHash()) {
      host.commit(
          batch -> SharedRecords.write(batch, STATE, next.toBuilder().setListing(true).build()));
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
      host.copyRegister(batch, item.getName(), item.getMediaType(), value, item.getExpires());
    }
  }
}
