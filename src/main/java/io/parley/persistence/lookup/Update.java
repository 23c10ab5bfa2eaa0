package io.parley.persistence.lookup;

import java.util.ArrayList;
import java.util.List;

/** A change to one index, which first removes and then adds. */
record Update(Positions removed, List<Posting> added) {
  Update() {
    this(new Positions(), new ArrayList<>());
  }
}
