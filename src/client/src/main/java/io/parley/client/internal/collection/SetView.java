package io.parley.client.internal.collection;

import io.parley.client.ParleySet;
import io.parley.client.internal.Arguments;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** See {@link ParleySet#asSet}. */
public final class SetView extends PagedSet<String> {
  private final ParleySet set;
  private final Iterable<String> members;

  public SetView(ParleySet set, Iterable<String> members) {
    this.set = set;
    this.members = members;
  }

  @Override
  public int size() {
    return saturated(set.size());
  }

  @Override
  public Iterator<String> iterator() {
    return removing(members.iterator(), member -> member, set::remove);
  }

  @Override
  public boolean contains(@Nullable Object member) {
    return member instanceof String text && Arguments.isElement(text) && set.contains(text);
  }

  /** It writes a present member too, so that it survives a concurrent removal. */
  @Override
  public boolean add(String member) {
    boolean isNew = !set.contains(member);
    set.add(member);
    return isNew;
  }

  @Override
  public boolean remove(@Nullable Object member) {
    return member instanceof String text && Arguments.isElement(text) && set.remove(text);
  }

  @Override
  public void clear() {
    set.clear();
  }
}
