/**
 * Finds a node's address, sends one request to it, and classifies the response. Retries and
 * failover belong to the packages above.
 */
@NullMarked
package io.parley.client.internal.http;

import org.jspecify.annotations.NullMarked;
