/**
 * Reads a page of a feed ({@link io.parley.replica.internal.feed.FeedReader}), without the copies
 * that the consumer already has ({@link io.parley.replica.internal.feed.FeedDuplicates}).
 */
@NullMarked
package io.parley.replica.internal.feed;

import org.jspecify.annotations.NullMarked;
