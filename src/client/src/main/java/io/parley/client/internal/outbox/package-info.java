/** Stores an outbox's rows in the application's database, and sends them to the nodes. */
@NullMarked
package io.parley.client.internal.outbox;

import org.jspecify.annotations.NullMarked;
