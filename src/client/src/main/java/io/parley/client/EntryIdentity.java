package io.parley.client;

import java.util.Optional;

/**
 * What lets any node recognize a repeated append: an id, or a source with a sequence number. A
 * CloudEvent has an id and a source.
 *
 * @param id unique within the entry's stream
 * @param source the producer
 * @param sequence the source's number for the entry, from 1; 0 if there is an id
 * @since 1.0.0
 */
public record EntryIdentity(Optional<String> id, Optional<String> source, long sequence) {
  static Optional<EntryIdentity> of(
      Optional<String> id, Optional<String> source, Optional<String> sequence) {
    return id.or(() -> source)
        .map(any -> new EntryIdentity(id, source, sequence.map(Long::parseLong).orElse(0L)));
  }
}
