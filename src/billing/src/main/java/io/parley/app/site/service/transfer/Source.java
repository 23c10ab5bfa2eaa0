package io.parley.app.site.service.transfer;

import java.util.List;

/**
 * The sender of a page or of erasures, as the receiving end of a site link sees it.
 *
 * @param patterns the streams that it may send
 * @param skew how far its clock is ahead of this cluster's, in microseconds
 * @param isSite true if the sender is a site, and false if it is headquarters. A site has the
 *     limits of a restricted user and may send no copies, and the entries that it fails to deliver
 *     are counted
 * @param corrects whether it may send corrections
 */
public record Source(
    String name,
    List<String> patterns,
    long skew,
    long bytesPerDay,
    boolean isSite,
    boolean corrects) {}
