/**
 * TLS between members. It runs in Hazelcast's channel pipeline, before Hazelcast parses anything.
 * This package holds all use of Hazelcast's internal types for TLS. Those types are specific to one
 * version.
 */
@NullMarked
package io.parley.hazelcast.tls;

import org.jspecify.annotations.NullMarked;
