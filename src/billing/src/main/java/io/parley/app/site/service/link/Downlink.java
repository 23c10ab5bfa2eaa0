package io.parley.app.site.service.link;

import io.parley.app.site.LinkException;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.DownResponse;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.ErasureReceiver;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.Receiver;
import io.parley.app.site.service.transfer.Source;
import io.parley.replica.internal.Provenance;

/** Polls headquarters for erasures, entries and registers. For one thread at a time. */
record Downlink(Link link, Host host, Receiver receiver) {

  Direction.Step step() {
    Rules rules = link.records.rules().orElseThrow();
    Progress progress = Received.from(host.records(), Provenance.HQ).progress();
    DownRequest.Builder asking =
        DownRequest.newBuilder()
            .setVersion(Wire.VERSION)
            .setKnowsCorrections(true)
            .setRules(rules)
            .setWanted(link.wanted)
            .setProgress(progress)
            .setTime(host.now())
            .setPageBytes(link.down.pageBytes())
            // After a failure, the status must not wait for a poll to end.
            .setWait(link.down.failure().isEmpty());
    // If the site cannot take the registers, that is reported only after the exchange.
    LinkException conflict = null;
    try {
      link.registers.accept(rules.getRegistersList());
      link.registers.describe(asking);
    } catch (LinkException e) {
      // Erasures and entries still come down.
      conflict = e;
      asking.setWait(false);
    }
    DownRequest request = asking.build();
    DownResponse response = link.session.call("down", request, DownResponse.parser());
    if (!link.isReceiving()) {
      return Direction.Step.DONE;
    }
    link.wanted = response.getWanted();
    if (link.wanted != request.getWanted()) {
      // Headquarters has named a new time to confirm, and a closing may be waiting for it.
      link.up.tick();
    }
    if (!response.getRules().equals(rules)) {
      link.records.adopt(response.getRules());
      return Direction.Step.PREPARED;
    }
    apply(request, response);
    boolean more = response.hasPage() || response.hasRegisters();
    if (conflict != null && !more) {
      throw conflict;
    }
    if (response.getBehind() && !more) {
      throw new LinkException(
          LinkException.BEHIND,
          "The node of headquarters lacks registers that this site has had, and so sends none");
    }
    // Erasures come again until all nodes of the site have reported, so they wait for the next
    // tick.
    return more ? Direction.Step.MORE : Direction.Step.DONE;
  }

  private void apply(DownRequest request, DownResponse response) {
    // The link's skew is the site's lead over headquarters, and a source needs the reverse.
    // Headquarters has no quota, is no site, and may always send corrections.
    Source source =
        new Source(
            Provenance.HQ,
            request.getRules().getDownList(),
            -link.skew(),
            Long.MAX_VALUE,
            false,
            true);
    if (response.hasErasures()) {
      new ErasureReceiver(host).receive(source, response.getErasures(), false);
    }
    if (response.hasRegisters()) {
      link.registers.apply(request, response.getRegisters());
    }
    if (response.hasPage()) {
      Host.await(receiver.submit(receiver.receiving(source, response.getPage(), batch -> {})));
    }
  }
}
