/**
 * Runs the node in an application server. It gives the node the server's settings, transactions and
 * threads, starts and stops it with the application, and offers its services to CDI. Its EJB timers
 * drive gossip rounds and checkpoints.
 */
@NullMarked
package io.parley.timer;

import org.jspecify.annotations.NullMarked;
