/**
 * The thresholds of views. A <b>threshold</b> is a level for a key's total in a period, such as a
 * customer's monthly quota. When a total reaches it, a node appends a <b>notice</b> to the log, and
 * stores a <b>mark</b> so that the notice is not written again.
 */
@NullMarked
package io.parley.app.threshold.service;

import org.jspecify.annotations.NullMarked;
