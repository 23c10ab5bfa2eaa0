-- The rows of all views, as one sorted map. The class Keys describes the ids.
create table if not exists parley_view_row (
  id bytea not null,
  content bytea not null,
  constraint parley_view_row_pk primary key (id)
);
