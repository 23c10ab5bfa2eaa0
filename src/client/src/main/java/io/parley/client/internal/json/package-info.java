/**
 * Reads and writes the JSON of requests and responses with the JDK alone. The codec for an
 * application's objects is the one class that needs JSON-B.
 */
@NullMarked
package io.parley.client.internal.json;

import org.jspecify.annotations.NullMarked;
