package io.parley.app.site.service.link;

import io.parley.access.ForbiddenException;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.RegisterReceiver;
import io.parley.entry.Original;
import io.parley.replica.Entry;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;

/**
 * Refuses the writes at a site that would make its data differ from that of headquarters: changes
 * to registers that headquarters sends, and corrections that headquarters would not apply. Each
 * refusal is a {@link ForbiddenException}.
 */
public record LocalWriteGuard(Host host, LinkRecords records, RegisterReceiver registers) {
  /** Refuses to set or delete a register that headquarters sends to this site. */
  public void requireOwn(String register, boolean deletion) {
    // Headquarters takes over a prefix only once the site has deleted its own registers there. So
    // deletions are refused only under the prefixes that were taken over already.
    List<String> prefixes =
        deletion
            ? registers.accepted()
            : records.rules().<List<String>>map(Rules::getRegistersList).orElse(List.of());
    requireOutside(prefixes, register);
  }

  static void requireOutside(List<String> prefixes, String register) {
    if (prefixes.stream().anyMatch(register::startsWith)) {
      throw new ForbiddenException(
          "register: got \"%s\", which comes from headquarters. Change it there"
              .formatted(register));
    }
  }

  /**
   * Refuses to correct an event if the two clusters could then disagree about it. It also refuses
   * when it cannot tell: before the rules have arrived, and if the event's stream has come down and
   * the body, which names the writer, is gone.
   */
  public void requireCorrectable(Entry event) {
    String stream = event.stream();
    Rules rules = records.rules().orElse(null);
    String cause = null;
    if (rules == null) {
      cause =
          "this site has yet to get its rules from headquarters. Try again once the link is connected";
    } else if (Original.writer(Provenance.HQ).equals(event.attributes().writer())) {
      cause = "the event came from headquarters. Correct it there";
    } else if (!event.hasBody()
        && Patterns.anyCovers(
            Received.from(host.records(), Provenance.HQ).position().patterns(), stream)) {
      cause =
          "the event's body is gone, and it may have come from headquarters. If so, correct it there";
    } else if (Patterns.anyCovers(rules.getUpList(), stream) && !rules.getCorrections()) {
      cause =
          "it goes to headquarters, and this site's rules there lack up.corrections. Have headquarters allow that, or correct the event there";
    } else if (Patterns.anyCovers(records.correctionLocks(), stream)) {
      cause = "it goes to headquarters, which forbids its corrections";
    }
    if (cause != null) {
      throw new ForbiddenException(
          "stream \"%s\": the correction is refused, because %s".formatted(stream, cause));
    }
  }
}
