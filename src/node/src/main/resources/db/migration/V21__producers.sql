-- The writers and streams of each source. A producer is a hash of source and writer, under which
-- parley_source_range has that writer's numbers too.
create table if not exists parley_source_producer (
  source_hash uuid not null,
  producer varchar(32) not null,
  stream varchar(128) not null,
  primary key (source_hash, producer, stream)
);
