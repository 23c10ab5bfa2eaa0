package io.parley.app.site.service.transfer;

import io.parley.app.site.proto.ErasedCorrection;
import io.parley.app.view.Correction;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.internal.Provenance;
import java.util.Optional;

/**
 * Handles the corrections in a page of a site link, at the sending end. A correction is an entry
 * that voids or replaces an earlier event. It must still void its event after it was erased.
 */
final class SentCorrections {
  private SentCorrections() {}

  /** What is sent of a correction without a body. */
  static ErasedCorrection erased(Entry correction) {
    return ErasedCorrection.newBuilder()
        .setOrigin(correction.origin().toString())
        .setSequence(correction.sequence())
        .setTimestamp(correction.timestamp())
        .setStream(correction.stream())
        .setMediaType(correction.mediaType())
        .build();
  }

  /**
   * Whether a correction is of an event that came from the receiver, and so must not be sent to it.
   * The correction names the copy here, so its replacement would count there beside the original.
   * If the event's body is gone, the hash of its origin is compared with the logs that the site has
   * sent.
   */
  static boolean returns(Host host, Correction correction, String receiver) {
    Optional<Entry> event =
        Optional.ofNullable(correction.original())
            .flatMap(ref -> host.log().entry(ref, EntryFilter.ALL))
            .filter(Entry::hasBody);
    if (event.isPresent()) {
      Provenance from = event.get().attributes().from();
      return from != null && from.site().equals(receiver);
    }
    return !receiver.equals(Provenance.HQ)
        && Received.from(host.records(), receiver)
            .marks()
            .anyMatch(mark -> mark.getOrigin().hashCode() == correction.origin());
  }
}
