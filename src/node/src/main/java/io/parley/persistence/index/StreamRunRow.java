package io.parley.persistence.index;

import io.parley.persistence.log.OriginKey;
import io.parley.replica.Limits;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * Consecutive entries of one origin and stream. An origin's last run is open: it ends at the
 * greatest possible id, so appending to it writes nothing.
 */
@Entity
@Table(name = "parley_stream_run")
class StreamRunRow {
  /** Inclusive. It is the key because H2 can search an index only forwards. */
  @Id
  @Column(name = "last_id")
  long lastId;

  @Column(name = "first_id", nullable = false)
  long firstId;

  @Column(name = "stream_no", nullable = false)
  int streamNo;

  protected StreamRunRow() {}

  /** An open run. */
  StreamRunRow(long firstId, int streamNo) {
    this.lastId = openEnd(OriginKey.originNo(firstId));
    this.firstId = firstId;
    this.streamNo = streamNo;
  }

  static long openEnd(int originNo) {
    return OriginKey.of(originNo, Limits.MAX_VERSION);
  }
}
