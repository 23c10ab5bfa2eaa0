package io.parley.persistence.lookup;

import java.util.ArrayList;
import java.util.List;

/** A change to a {@link PostingIndex}: the positions to remove, and then the postings to add. */
record Update(Positions removed, List<Posting> added) {
  Update() {
    this(new Positions(), new ArrayList<>());
  }
}
