package io.parley.client;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What a {@link Receipt} has proved.
 *
 * @param id the entry's place in the log, and its timestamp
 * @param stream the name of its stream
 * @param mediaType the media type of its payload
 * @param entry with payload, writer and key; empty if the receipt has only the header
 * @param logKey the public key that signed the head, in the text form (vkey) that a policy uses
 * @param witnesses the policy's witnesses that cosigned the head, and when
 * @since 1.0.0
 */
public record VerifiedEntry(
    Appended id,
    String stream,
    String mediaType,
    Optional<Entry> entry,
    String logKey,
    Map<String, Instant> witnesses) {}
