openapi: 3.0.3
info:
  title: Parley
  version: 2.0.0-SNAPSHOT
  description: |
    Parley is a replicated event log with counters, registers, sets, maps and checkpoints. Every node accepts writes, all nodes converge by gossip, and signed Merkle proofs show what was written. Views, statements, sinks and sites turn the log into an audit trail, usage metering and branch sales. Paths are under the application, at /parley.

    Every path answers 405 (`method-not-allowed`) with Allow for a method that it does not have, and HEAD and OPTIONS where it has GET. A transfer coding other than `chunked` is answered by 501 (`unknown-transfer-coding`). There are no modification dates: date conditions are ignored. Every call needs credentials: `parley-reader` may make every GET but that of users, forks, erasures and the audit; `parley-monitor` GET /metrics, /retention and /status alone; `parley-auditor` only GET under /tlog, the keys and policies of sites, and receipts without attributes and payload; `parley-writer` what a reader may, and write to the log, counters, maxima and registers, submit states, and create and join groups; `parley-corrector` what a writer may, and correct events; `parley-admin` everything. Rights may restrict a caller to some streams and names: lists and feeds omit the others, and other calls get 403.

    Every answer with a body has a header `Parley-Cursor`: what this node has. A request that sends it back is answered when the node that gets it has all of that, or by 503 (`behind`) after two seconds. `Parley-Served-By` gives the node's origin, and `Parley-Time` its time. A node that is far behind its peers adds `Parley-Behind` with the number of writes that it lacks. Until it has caught up after its start, it responds 503 (`behind`) to calls on a view, except for the view's status, its deletion and queries with `partial=true`. A route refuses a `Parley-` header that it cannot honour with 400. While a node does not reach a registered peer, it adds `Parley-Warning`, with the code `peers-unreached`, a colon and a message, to its responses to a change of a user or a retention policy, a revocation of tokens and a group's `PUT`.

    JSON Lines may be sent as application/x-ndjson, or with the subtype ndjson, jsonl, x-jsonl, jsonlines, x-jsonlines, json-lines or json-seq (also with the separators of RFC 7464). A byte order mark and blank lines are ignored. Appends, CloudEvents and batches may have `Content-Encoding: gzip`; the size limits apply after decompression. An empty query parameter counts as absent, except for the prefixes of /watch. A slash in a name is written `%2F`. If a name in a path has a backslash, or `.` or `..` between its slashes, put `%1B` before it, and write `/`, `\` and `%` as `%252F`, `%255C` and `%2525`. A duration in a request is ISO 8601, or numbers with the units us, ms, s, m, h, d, w, mo and y, such as `1h30m`; responses use ISO 8601.

    Every error is an RFC 9457 problem; an error means that nothing has changed, except `unconfirmed`.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0.txt
# Without this, WildFly serves an empty one, which is invalid.
externalDocs:
  url: /parley/
  description: The node's web page
servers:
- url: /parley
  description: The application on any node. Give a generated client the whole address, such as http://localhost:8080/parley
tags:
- name: log
  description: Append-only entries, and the feed for consumers
- name: streams
  description: Named parts of the log, sources, and CloudEvents
- name: retention
  description: How long streams keep their entries, and erasure
- name: tlog
  description: Signed heads, tiles and receipts, in the formats of c2sp.org
- name: groups
  description: Consumer groups and their states. The caller must be able to read all streams that a group can match, and needs the right to its name
- name: views
  description: Totals and searches over the entries of streams. Rights apply to each entry
- name: sinks
  description: Delivery to webhooks and SQL tables. A sink is hidden unless the caller may read all streams that it can match
- name: sites
  description: Clusters that connect to this one as their headquarters, and a site's own link
- name: counters
  description: Named counters that go up and down
- name: registers
  description: Named last-writer-wins values
- name: sets
  description: Named sets, in which an add survives a concurrent removal
- name: maps
  description: Named maps, which keep all values of concurrent writes of a key
- name: batch
  description: Many small writes in one request
- name: maxima
  description: Named numbers that rise until they are reset
- name: watch
  description: Changes of counters, maxima, registers, sets and maps
- name: checkpoints
  description: States of all nodes under one root
- name: replica
  description: What this node holds
- name: peers
  description: The nodes that this one talks to
- name: gossip
  description: Settings, statistics, rounds
- name: users
  description: Who may log in at this node
- name: operations
  description: Index, figures, metrics
security:
- password: []
- token: []
paths:
  /api/v1:
    get:
      operationId: index
      tags:
      - operations
      summary: List the paths of the API
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The paths of this API
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Index'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/log/entries:
    post:
      operationId: append
      tags:
      - log
      summary: Append one entry, or one for each line
      description: Writes to the stream `default`. `ce-` headers are refused.
      parameters:
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/entryKey'
      - $ref: '#/components/parameters/entryId'
      - $ref: '#/components/parameters/source'
      - $ref: '#/components/parameters/sourceSequence'
      requestBody:
        description: 'Any body becomes one entry with its media type (default: application/octet-stream). A body declared as JSON must be valid JSON, in UTF-8 whatever a charset says. With application/x-ndjson each line, ended by LF, CR LF or CR, becomes
          one application/json entry, all or none. A JSON array is one entry. The bytes are stored as written, except that JSON loses its byte order mark.'
        required: false
        content:
          # Generators take the first media type, and cannot send a wildcard.
          application/json:
            schema: {}
          application/x-ndjson:
            schema:
              type: string
          application/jsonl:
            schema:
              type: string
          '*/*':
            schema:
              type: string
              format: binary
      responses:
        '201':
          description: 'Appended, durable at this node. Of one body: `sequence` and `timestamp`; of lines: `first`,
            `last` and `count`.'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AppendResult'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The first entry
              schema:
                type: string
                format: uri
        '200':
          description: A duplicate. Nothing was appended, and the body names the first entry with this identity
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AppendResult'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The first entry
              schema:
                type: string
                format: uri
        '202':
          $ref: '#/components/responses/PendingAppendResult'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
    get:
      operationId: listEntries
      tags:
      - log
      summary: A page of the log in its one order, for browsing
      description: 'A late entry may sort before a page already read, and duplicates are listed too: consumers use the feed.'
      parameters:
      - name: origin
        in: query
        description: Only the entries of this origin
        schema:
          $ref: '#/components/schemas/Origin'
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/corrections'
      - name: order
        in: query
        description: '`desc` pages backwards from the newest entry; default: `asc`'
        schema:
          type: string
          enum: [asc, desc]
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EntryPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/log/entries/{origin}/{sequence}:
    get:
      operationId: getEntry
      tags:
      - log
      summary: One payload, as it was written
      parameters:
      - name: origin
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/Origin'
      - name: sequence
        in: path
        required: true
        schema:
          type: integer
          format: int64
          minimum: 0
      - name: If-Match
        in: header
        description: '`*` or stamps in double quotes; weak ones match none'
        schema:
          type: string
      - name: If-None-Match
        in: header
        description: '`*` or stamps in double quotes'
        schema:
          type: string
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: 'The bytes as they were written, with their media type. Never to be run as a page: `nosniff`,
            and a `sandbox` policy.'
          content:
            '*/*':
              schema:
                type: string
                format: binary
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Origin:
              description: Who wrote it
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
            Parley-Stream:
              description: The entry's stream
              schema:
                type: string
            Parley-Key:
              description: If the entry has one; percent-encoded UTF-8
              schema:
                type: string
            Parley-Writer:
              description: If the entry has one; percent-encoded UTF-8
              schema:
                type: string
            Parley-From-Site:
              description: The sender, if the entry is a copy from another cluster
              schema:
                type: string
            Parley-Copy-Of:
              description: The entry's `copyOf`, if it has one; percent-encoded UTF-8
              schema:
                type: string
            Parley-Id:
              description: If the entry has one; percent-encoded UTF-8
              schema:
                type: string
            Parley-Source:
              description: If the entry has one; percent-encoded UTF-8
              schema:
                type: string
            Parley-Source-Sequence:
              description: If the entry has one
              schema:
                type: string
            X-Content-Type-Options:
              schema:
                type: string
                enum:
                - nosniff
            Content-Security-Policy:
              schema:
                type: string
                enum:
                - sandbox
            ETag:
              description: The stamp of the write, in double quotes
              schema:
                type: string
        '304':
          description: The entry has the given stamp
          headers:
            ETag:
              description: The stamp of the write, in double quotes
              schema:
                type: string
            Parley-Origin:
              description: Who wrote it
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '410': {$ref: '#/components/responses/Gone'}
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/log/feed:
    get:
      operationId: feed
      tags:
      - log
      summary: 'The log for consumers: each entry exactly once'
      description: The order respects causality, whatever arrives late. The cursor is a version vector, valid on
        every node. Duplicates are skipped, so a page may be empty although `more` is true. A node that must catch up with the cursor
        to recognise them responds 503 (`behind`). CSV has all pages up to the present end, and its last row has the cursor in the column `next`.
        The columns `from.site`, `from.origin`, `from.sequence` and `from.timestamp` name the original of a copy from another cluster.
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/consumedCorrections'
      - $ref: '#/components/parameters/partialRead'
      - $ref: '#/components/parameters/changes'
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      responses:
        '200':
          description: 'A page. `next` is always there: a consumer keeps it and asks again, on any node; `more`
            says whether more entries are available.'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FeedPage'
            application/cloudevents-batch+json:
              schema:
                $ref: '#/components/schemas/CloudEventBatch'
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Next:
              $ref: '#/components/headers/Parley-Next'
            Parley-More:
              $ref: '#/components/headers/Parley-More'
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409': {$ref: '#/components/responses/UnhandledCorrection'}
        '410': {$ref: '#/components/responses/CursorExpired'}
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    post:
      operationId: feedAfterBody
      tags:
      - log
      summary: The same, for a cursor that is too long for a URL
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/consumedCorrections'
      - $ref: '#/components/parameters/partialRead'
      - $ref: '#/components/parameters/changes'
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      requestBody:
        required: true
        description: The cursor. At most `parley.max-lines-bytes`.
        content:
          text/plain:
            schema:
              type: string
      responses:
        '200':
          description: As for GET. Nothing is changed.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FeedPage'
            application/cloudevents-batch+json:
              schema:
                $ref: '#/components/schemas/CloudEventBatch'
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Next:
              $ref: '#/components/headers/Parley-Next'
            Parley-More:
              $ref: '#/components/headers/Parley-More'
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409': {$ref: '#/components/responses/UnhandledCorrection'}
        '410': {$ref: '#/components/responses/CursorExpired'}
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/watch:
    get:
      operationId: watch
      tags:
      - watch
      summary: Counters, maxima, registers, sets and maps as they are, and as they change, as server-sent events
      description: 'Name what you want to see, up to 64 names and prefixes in all. The stream sends the current values first and then the changes. It may skip intermediate values but always sends the last one.'
      parameters:
      - name: counter
        in: query
        description: A counter. You can repeat this parameter and the others
        schema:
          type: array
          items:
            type: string
      - name: counters
        in: query
        description: 'All counters whose names have this prefix; empty: all'
        schema:
          type: array
          items:
            type: string
      - name: register
        in: query
        description: A register
        schema:
          type: array
          items:
            type: string
      - name: synced
        in: query
        description: '`true` gives the event `synced` a data line, without which a browser does not report it'
        schema:
          type: boolean
          default: false
      - name: pages
        in: query
        description: '`true` sends the items in events named `page`, which mark the points between atomic batches, and no `synced`'
        schema:
          type: boolean
          default: false
      - name: registers
        in: query
        description: 'All registers whose names have this prefix; empty: all'
        schema:
          type: array
          items:
            type: string
      - $ref: '#/components/parameters/after'
      - name: Last-Event-ID
        in: header
        description: The last id that was received, from any node; wins over `after`. Without one, start from the beginning.
        schema:
          type: string
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - name: maximum
        in: query
        description: A maximum
        schema:
          type: array
          items:
            type: string
      - name: maxima
        in: query
        description: 'All maxima whose names have this prefix; empty: all'
        schema:
          type: array
          items:
            type: string
      - {name: set, in: query, description: 'The members of a set', schema: {type: array, items: {type: string}}}
      - {name: sets, in: query, description: 'The members of all sets whose names have this prefix; empty: all', schema: {type: array, items: {type: string}}}
      - {name: map, in: query, description: 'The entries of a map', schema: {type: array, items: {type: string}}}
      - {name: maps, in: query, description: 'The entries of all maps whose names have this prefix; empty: all', schema: {type: array, items: {type: string}}}
      responses:
        '200':
          description: 'For each counter `{"counter":"visits","value":"7"}`. For each maximum `{"maximum":"peak","value":"9"}`. For each register its name as `register`, `stamp`, `origin`, `timestamp`,
            `mediaType` and the value as `json`, `text` or `base64`; or `"deleted":true`, with `"expired":true` after its `expires`. A purged deletion has an empty `stamp`, and no `origin` or `timestamp`.
            For each member of a set and each entry of a map an `Element`; or `set` and `member`, or `map` and `key`, with `"deleted":true` and perhaps `"expired":true`.
            A reset counter has `"deleted":true` and the value 0; a reset maximum has it without a value. The event `synced` ends the current values. The event `reset` says to discard
            all values, because this node lacks a write that the client may have seen, or the client may have missed a deletion. Not every event has an id. A comment about every 15 s
            keeps the stream alive. A `page` is `{"items":[],"consistent":true,"cutOff":false}`. If it is `consistent`, the items so far are the values after one commit of this node.
            `cutOff` says that this node and the peers that it reaches are no majority of the cluster.'
          content:
            text/event-stream:
              schema:
                type: string
          headers:
            Cache-Control:
              description: '`no-cache, no-transform`'
              schema:
                type: string
            X-Accel-Buffering:
              description: '`no`, so that nginx passes each event on at once'
              schema:
                type: string
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/log/events:
    get:
      operationId: events
      tags:
      - log
      summary: The feed as server-sent events
      parameters:
      - $ref: '#/components/parameters/after'
      - name: Last-Event-ID
        in: header
        description: The id of the last event that was received, from any node; wins over `after`.
        schema:
          type: string
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/consumedCorrections'
      - $ref: '#/components/parameters/partialRead'
      responses:
        '200':
          description: 'For each entry one event: its id is a cursor, its data is the entry as in the feed. The event `skipped` has only an id, after entries that were left out.
            The event `lost` has no id, and comes once if the cursor has passed lost writes. Its data is as the field of that name in the feed.
            The events `cursor-expired` and `cursor-forked` have the cursor to continue with as `first`, and end the stream. So do `unhandled-correction` and `archive-unavailable`, with a `detail`; reconnect after the latter. A comment
            about every 15 s keeps the stream alive.'
          content:
            text/event-stream:
              schema:
                type: string
          headers:
            Cache-Control:
              description: '`no-cache, no-transform`'
              schema:
                type: string
            X-Accel-Buffering:
              description: '`no`, so that nginx passes each event on at once'
              schema:
                type: string
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '410': {$ref: '#/components/responses/CursorExpired'}
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/log/lag:
    get:
      operationId: lag
      tags:
      - log
      summary: How far a consumer is behind this node
      parameters:
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/corrections'
      responses:
        '200':
          description: What follows a cursor of the feed
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ConsumerLag'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '410': {$ref: '#/components/responses/CursorExpired'}
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    post:
      operationId: lagAfterBody
      tags:
      - log
      summary: The same, for a cursor that is too long for a URL
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/corrections'
      requestBody:
        required: true
        description: The cursor. At most `parley.max-lines-bytes`.
        content:
          text/plain:
            schema:
              type: string
      responses:
        '200':
          description: As for GET. Nothing is changed.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ConsumerLag'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '410': {$ref: '#/components/responses/CursorExpired'}
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/log/latest:
    get:
      operationId: listLatestEntries
      tags:
      - log
      summary: The end of the log, the newest entry first, for browsing
      parameters:
      - $ref: '#/components/parameters/limit'
      - name: before
        in: query
        description: '`ORIGIN/SEQUENCE`: only the entries before that one in the log''s order; 404 if this node does not have it'
        schema:
          type: string
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/corrections'
      responses:
        '200':
          description: The latest entries of all origins that are here
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LatestEntries'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '410': {$ref: '#/components/responses/Gone'}
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/log/removals:
    post:
      operationId: remove
      tags:
      - log
      summary: 'Record one removal: the activity counter goes down by one'
      parameters:
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        '200':
          description: The activity counter at this node after the change
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Counter'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingCounter'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/log/entries/{origin}/{sequence}/receipt:
    get:
      operationId: getReceipt
      tags: [tlog]
      summary: An entry's receipt, which can be verified offline
      description: Waits for a signed head that covers the entry, and then up to 2 s for the cosignatures of live peers. If there is none in time, the response is 503 (`not-signed`); retry.
      parameters:
      - $ref: '#/components/parameters/origin'
      - {name: sequence, in: path, required: true, schema: {type: integer, format: int64, minimum: 0}}
      - {name: witnesses, in: query, description: The minimum number of witnesses, schema: {type: integer, minimum: 0}}
      - {name: wait, in: query, description: The timeout; more than 25 s counts as 25 s, schema: {type: string, default: PT5S}}
      - {name: of, in: query, description: 'For a copy from another cluster, the receipt of its original under the sender''s key. 400 if the entry is no copy, and 410 if its body is gone', schema: {type: string, enum: [original]}}
      - {name: payload, in: query, description: 'Whether to include attributes and payload. True needs `parley-reader`, and is the default for that role', schema: {type: boolean}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A C2SP tlog-proof. Its `extra` holds the leaf and, optionally, the body's prefix (salt and attributes) and the payload. Leaf and prefix each follow their length in 2 bytes, big-endian
          content: {text/plain: {schema: {type: string}}}
          headers:
            Parley-Timestamp: {description: 'With `of=original`, the timestamp of the copy', schema: {type: string, format: date-time}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '410': {$ref: '#/components/responses/Gone'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/log/entries/{origin}/{sequence}/payload:
    delete:
      operationId: eraseEntry
      tags: [retention]
      summary: Erase an entry's payload and attributes on all nodes
      description: Needs `parley-admin`, and is audited. It also erases the entry's equal copies, which have its identity, stream and content, and all versions of a corrected event. The header stays, so the entry remains provable. Erasing twice is harmless.
      parameters:
      - $ref: '#/components/parameters/origin'
      - {name: sequence, in: path, required: true, schema: {type: integer, format: int64, minimum: 0}}
      - {name: reason, in: query, required: true, schema: {$ref: '#/components/schemas/ErasureReason'}}
      - {name: dryRun, in: query, description: 'Erase nothing, and only report the effect on views and statements', schema: {type: boolean, default: false}}
      - $ref: '#/components/parameters/confirm'
      - {name: partial, in: query, description: 'Accepts that data may remain. Without it, such an erasure gets 409 `incomplete`', schema: {type: boolean, default: false}}
      - {name: keepCredits, in: query, deprecated: true, description: 'Not with `confirm`. Every unconfirmed erasure keeps credits', schema: {type: boolean, default: false}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Recorded
          content: {application/json: {schema: {$ref: '#/components/schemas/ErasureResult'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/ErasureResult'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/RetentionConflict'}
        '410': {$ref: '#/components/responses/Gone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/log/erasures:
    post:
      operationId: eraseKey
      tags: [retention]
      summary: Erase all earlier entries with a key on all nodes
      description: Needs `parley-admin`, and is audited without the key. It also erases earlier entries that arrive later, such as those of a disconnected site. The node searches all payloads for the key too, and responds with 503 and `searching` until repeated requests have finished that search.
      parameters:
      - {name: dryRun, in: query, description: 'Erase nothing, and only report the effect on views and statements', schema: {type: boolean, default: false}}
      - $ref: '#/components/parameters/confirm'
      - {name: partial, in: query, description: 'Accepts that data may remain. Without it, such an erasure gets 409 `incomplete`', schema: {type: boolean, default: false}}
      - {name: keepCredits, in: query, deprecated: true, description: 'Not with `confirm`. Every unconfirmed erasure keeps credits', schema: {type: boolean, default: false}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/KeyErasure'}}
      responses:
        '200':
          description: Recorded
          content: {application/json: {schema: {$ref: '#/components/schemas/ErasureResult'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/ErasureResult'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/RetentionConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    get:
      operationId: listErasures
      tags: [retention]
      summary: The erasures, newest first
      description: Needs `parley-admin`.
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/ErasurePage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/retention:
    get:
      operationId: getRetention
      tags: [retention]
      summary: What holds retention up, and where each log starts
      description: Needs `parley-monitor`.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The status at this node
          content: {application/json: {schema: {$ref: '#/components/schemas/RetentionStatus'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog:
    get:
      operationId: listSignedLogs
      tags: [tlog]
      summary: The logs that have a signed head, by origin
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/SignedLogPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog/keys:
    get:
      operationId: listPublicKeys
      tags: [tlog]
      summary: The nodes' public keys, and this node's outside witnesses
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The keys that this node has from their owners
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicKeys'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog/policy:
    get:
      operationId: getTrustPolicy
      tags: [tlog]
      summary: A trust policy to review and keep
      description: Lists the nodes' keys, the keys of logs that those do not cover, and all witnesses. A node's key, such as `parley/n1+…`, stands for all logs of that node.
      parameters:
      - {name: quorum, in: query, description: 'The number of witnesses to require, or `none`. By default, they and the writer are a majority of the nodes. Outside witnesses count towards it', schema: {type: string}}
      - {name: sites, in: query, description: Adds a line `site NAME KEY` for each key of a site. Needs the right to read all streams and names, schema: {type: boolean, default: false}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A C2SP tlog-policy
          content: {text/plain: {schema: {type: string}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog/evidence:
    get:
      operationId: listEvidence
      tags: [tlog]
      summary: Signed heads that a copy of their log contradicts
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Newest first
          content: {application/json: {schema: {$ref: '#/components/schemas/EvidenceList'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog/{origin}/checkpoint:
    get:
      operationId: getSignedHead
      tags: [tlog]
      summary: A log's latest signed head
      description: A log without entries gives 404, and one that is not signed yet 503 (`not-signed`).
      parameters:
      - $ref: '#/components/parameters/origin'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A C2SP tlog-checkpoint with its cosignatures
          content: {text/plain: {schema: {type: string}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog/{origin}/tile/{level}/{index}:
    get:
      operationId: getTile
      tags: [tlog]
      summary: A tile of a log's Merkle tree
      description: A tile beyond the latest signed head gives 404.
      parameters:
      - $ref: '#/components/parameters/origin'
      - {name: level, in: path, required: true, schema: {type: integer, minimum: 0, maximum: 63}}
      - $ref: '#/components/parameters/tileIndex'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Up to 256 hashes of 32 bytes
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
          headers:
            Cache-Control: {description: 'private, max-age=604800, immutable', schema: {type: string}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '410': {$ref: '#/components/responses/Gone'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog/{origin}/tile/entries/{index}:
    get:
      operationId: getEntryBundle
      tags: [tlog]
      summary: The leaves under a tile of level 0
      description: Leaves hold the entries' headers, and no attribute or payload. The caller's rights must not restrict the streams it reads.
      parameters:
      - $ref: '#/components/parameters/origin'
      - $ref: '#/components/parameters/tileIndex'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Up to 256 leaves, each after its length in 2 bytes, big-endian. Compressed if the request accepts gzip
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
          headers:
            Cache-Control: {description: 'private, max-age=604800, immutable', schema: {type: string}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '410': {$ref: '#/components/responses/Gone'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/tlog/{origin}/tile/bodies/{index}:
    get:
      operationId: getTileBodies
      tags: [tlog]
      summary: The bodies of the entries in a bundle
      description: Needs `parley-reader`, and the right to read all streams. Archived bodies are included.
      parameters:
      - $ref: '#/components/parameters/origin'
      - $ref: '#/components/parameters/tileIndex'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: 'One line for each selected entry. It has `sequence`, and either `prefix` and `payload` in Base64, whose SHA-256 together is the leaf''s digest, or `absent`: `erased`, `expired` or `lost`'
          content:
            application/x-ndjson: {schema: {type: string}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '410': {$ref: '#/components/responses/Gone'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/streams:
    get:
      operationId: listStreams
      tags:
      - streams
      summary: The streams that the caller may read, by name
      description: The totals include every stored copy of a duplicate.
      parameters:
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StreamPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/streams/{stream}:
    get:
      operationId: getStream
      tags:
      - streams
      summary: The totals and policy of one stream
      description: 404 if this node knows neither an entry nor a policy of it. For a pattern, such as `audit.*`, the body is a PatternPolicy.
      parameters:
      - $ref: '#/components/parameters/streamOrPattern'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The stream at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StreamSummary'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      operationId: removeStream
      tags: [streams]
      summary: Remove a stream that has no entries left, and its policy
      description: Needs `parley-admin`, and is audited. The stream then counts towards no limit, and the next entry creates it again. The response is 409 if it has entries, forbids erasure, would inherit lower limits or is `default`. For a pattern, it deletes the pattern's limits, and the body is a PatternPolicy.
      parameters:
      - $ref: '#/components/parameters/streamOrPattern'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Removed
          content: {application/json: {schema: {$ref: '#/components/schemas/StreamRemoval'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/StreamRemoval'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/RetentionConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    patch:
      operationId: changeStream
      tags: [retention]
      summary: Change a stream's retention, or forbid erasure
      description: Needs `parley-admin`, and is audited. The stream need not have entries yet. For a pattern, it sets the policy of all matching streams, also future ones, and the body is a PatternPolicy.
      parameters:
      - $ref: '#/components/parameters/streamOrPattern'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/StreamChange'}}
          application/merge-patch+json: {schema: {$ref: '#/components/schemas/StreamChange'}}
      responses:
        '200':
          description: The stream after the change
          content: {application/json: {schema: {$ref: '#/components/schemas/StreamSummary'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/StreamSummary'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/RetentionConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/streams/{stream}/entries:
    post:
      operationId: appendToStream
      tags:
      - streams
      summary: Append one entry to a stream, or one for each line
      description: The first append creates the stream. `ce-` headers and CloudEvents media types are refused.
      parameters:
      - $ref: '#/components/parameters/streamName'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/entryKey'
      - $ref: '#/components/parameters/entryId'
      - $ref: '#/components/parameters/source'
      - $ref: '#/components/parameters/sourceSequence'
      requestBody:
        description: 'Any body becomes one entry with its media type (default: application/octet-stream). A body declared as JSON must be valid JSON, in UTF-8 whatever a charset says. With application/x-ndjson each line, ended by LF, CR LF or CR, becomes
          one application/json entry, all or none. A JSON array is one entry. The bytes are stored as written, except that JSON loses its byte order mark.'
        required: false
        content:
          # Generators take the first media type, and cannot send a wildcard.
          application/json:
            schema: {}
          application/x-ndjson:
            schema:
              type: string
          application/jsonl:
            schema:
              type: string
          '*/*':
            schema:
              type: string
              format: binary
      responses:
        '201':
          description: 'Appended, durable at this node. Of one body: `sequence` and `timestamp`; of lines: `first`,
            `last` and `count`.'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AppendResult'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The first entry
              schema:
                type: string
                format: uri
        '200':
          description: A duplicate. Nothing was appended, and the body names the first entry with this identity
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AppendResult'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The first entry
              schema:
                type: string
                format: uri
        '202':
          $ref: '#/components/responses/PendingAppendResult'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/streams/{stream}/corrections:
    get:
      operationId: listCorrections
      tags:
      - streams
      summary: List who has changed what, the newest first
      description: A replacement's item has the new payload. A long search ends the page early, so a page may be empty and still have `next`.
      parameters:
      - {name: stream, in: path, required: true, description: A stream or a pattern, schema: {type: string}}
      - $ref: '#/components/parameters/key'
      - $ref: '#/components/parameters/from'
      - $ref: '#/components/parameters/to'
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/EntryPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: correctEvents
      tags:
      - streams
      summary: Void or replace events
      description: Needs `parley-corrector` and the right to append to the stream. Up to 1,000 lines are applied in turn, all or none. A replacement gets 400 if it is empty, or if a view rejects it for a new reason. 409 means that several events have the id, that the event's values are gone, or that the request must give `key`.
      parameters:
      - $ref: '#/components/parameters/streamName'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - name: dryRun
        in: query
        description: Stores nothing, needs only `parley-writer`, and reports an unknown or refused event as an outcome
        schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CorrectionRequest'}
          application/x-ndjson:
            schema: {$ref: '#/components/schemas/CorrectionRequest'}
      responses:
        '201':
          description: The correction is durable at this node
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CorrectionResult'}
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '200':
          description: The event was already so, or this is the result of lines or of a dry run
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CorrectionResult'}
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CorrectionResult'}
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/streams/{stream}/loads:
    get:
      operationId: listLoads
      tags:
      - streams
      summary: List the files that were loaded into a stream
      description: Newest first, with those of `parley append`. Needs the right to read the names under `append/STREAM/`.
      parameters:
      - $ref: '#/components/parameters/streamName'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The loads that are remembered
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoadList'}
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: loadFile
      tags:
      - streams
      summary: Load a file into a stream
      description: Reads CSV, xlsx, JSON or text, perhaps compressed with gzip, as `parley append` does, so a repeated request stores only what is missing. Needs `parley-writer`, the right to append to the stream, and the names under `append/STREAM/`. The options `replace`, `supersede` and `reload` need `parley-corrector`. A file may have 10 MiB, 100 MiB after decompression, and 1,000,000 rows. A problem's `report` tells how far the load came.
      parameters:
      - $ref: '#/components/parameters/streamName'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - name: file
        in: query
        required: true
        description: The file's name. One that ends in `.csv` or `.tsv` says that the file is a table
        schema: {type: string, maxLength: 200}
      - name: options
        in: query
        description: A JSON object with the flags of `parley append` in camel case, such as `{"idField":"receipt","decimalComma":["Price"]}`
        schema: {type: string}
      - name: dryRun
        in: query
        description: Stores nothing, and lists the file's faults in the report
        schema: {type: boolean, default: false}
      - name: alike
        in: query
        description: With `dryRun`, adds `alike` to the report
        schema: {type: boolean, default: false}
      - name: progress
        in: query
        description: Responds with lines. Each but the last is `{"progress":ROWS}`, with the rows read so far. The last is the report, or a problem if the load failed after the first line
        schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What was stored, or would be
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoadReport'}
            application/x-ndjson:
              schema: {type: string}
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/streams/{stream}/loads/undo:
    post:
      operationId: undoLoad
      tags:
      - streams
      summary: Void the entries that a load has added
      description: Needs `parley-corrector`, and the rights that the load needs. It is safe to repeat. 409 means that the load is unknown, or cannot be undone.
      parameters:
      - $ref: '#/components/parameters/streamName'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [load]
              properties:
                load: {type: string, description: The name of the load}
                reason: {type: string}
      responses:
        '200':
          description: The load is undone, and its file can be loaded again
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UndoneLoad'}
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/streams/{stream}/loads/columns:
    patch:
      operationId: setStreamColumns
      tags:
      - streams
      summary: Set the columns that identify a row, name its customer or are left out
      description: Later loads use them, and `idField` and `keyField` also hold for the stored rows. It changes only what the body names. Needs the rights of a load.
      parameters:
      - $ref: '#/components/parameters/streamName'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StreamColumns'}
      responses:
        '200':
          description: All that the stream now remembers
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StreamColumns'}
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/streams/{stream}/events:
    post:
      operationId: appendCloudEvents
      tags:
      - streams
      summary: Append CloudEvents 1.0 in structured, batched or binary mode
      description: Each event becomes one entry of type application/cloudevents+json. `source` and `id` are its identity in the stream, and `partitionkey` is its key. A batch is atomic. With the preference `reply`, which Knative sends, the response has no body. OPTIONS answers the CloudEvents webhook handshake.
      parameters:
      - $ref: '#/components/parameters/streamName'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      - name: ce-specversion
        in: header
        description: Required in binary mode
        schema:
          type: string
      - name: ce-id
        in: header
        description: Required in binary mode
        schema:
          type: string
      - name: ce-source
        in: header
        description: Required in binary mode
        schema:
          type: string
      - name: ce-type
        in: header
        description: Required in binary mode
        schema:
          type: string
      requestBody:
        description: In binary mode, the body is the data, and each attribute is a percent-encoded header `ce-NAME`.
        required: false
        content:
          application/cloudevents+json:
            schema:
              $ref: '#/components/schemas/CloudEvent'
          application/cloudevents-batch+json:
            schema:
              $ref: '#/components/schemas/CloudEventBatch'
          '*/*':
            schema:
              type: string
              format: binary
      responses:
        '201':
          description: At least one event is new, and durable at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CloudEventResult'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The first entry
              schema:
                type: string
                format: uri
        '200':
          description: All events are duplicates, or the batch is empty
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CloudEventResult'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The first entry
              schema:
                type: string
                format: uri
        '202':
          $ref: '#/components/responses/PendingCloudEventResult'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/sources/{source}:
    get:
      operationId: getSource
      tags:
      - streams
      summary: The sequence numbers that this node has of a source
      description: A producer resumes after `highWater`, which is 0 for an unknown source. The numbers of writers with whom it shares no stream do not count.
      parameters:
      - name: source
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/EntryText'
      - {name: stream, in: query, description: The stream that the caller is going to append to, schema: {$ref: '#/components/schemas/StreamName'}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The source at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SourceProgress'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/groups:
    get:
      operationId: listGroups
      tags: [groups]
      summary: The groups that the caller may read, by name
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/GroupPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}:
    get:
      operationId: getGroup
      tags: [groups]
      summary: One group, with its members and partitions
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The group at this node
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putGroup
      tags: [groups]
      summary: Create a group, or change its settings
      description: Absent fields keep their value or take the default. `streams` and `partitions` cannot change (409).
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/GroupChange'}}}
      responses:
        '200':
          description: The group existed
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '201':
          description: Created
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteGroup
      tags: [groups]
      summary: Delete a group with its cursors and states
      description: Needs `parley-admin`, unless the caller created the group as a restricted user.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Deleted, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/members/{member}:
    put:
      operationId: renewLease
      tags: [groups]
      summary: Join a group, or renew the lease
      description: Writes only if something has changed or a third of the lease has passed, so it can be polled.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/member'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/LeaseRenewal'}}}
      responses:
        '200':
          description: The lease, and what the member should do
          content: {application/json: {schema: {$ref: '#/components/schemas/Lease'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Lease'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: leaveGroup
      tags: [groups]
      summary: Leave a group and release all partitions
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/member'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Left, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/members/{member}/poll:
    post:
      operationId: pollGroup
      tags: [groups]
      summary: Read the next entries of a member's partitions
      description: Writes nothing. Without `cursors`, it reads all of the member's partitions from their stored cursors, and skips parked entries unless their replay is requested.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/member'
      - $ref: '#/components/parameters/limit'
      - {name: wait, in: query, description: 'How long to wait for an entry, such as `PT5S`. Cut to 25 s, and to a third of the lease', schema: {type: string}}
      - $ref: '#/components/parameters/consumedCorrections'
      - $ref: '#/components/parameters/partialRead'
      - $ref: '#/components/parameters/changes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/PollPosition'}}}
      responses:
        '200':
          description: A page, which may be empty although `more` is true
          content: {application/json: {schema: {$ref: '#/components/schemas/PollPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '410': {$ref: '#/components/responses/CursorExpired'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/members/{member}/acks:
    post:
      operationId: acknowledge
      tags: [groups]
      summary: Store the cursors of processed entries
      description: For groups without state; the others store checkpoints.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/member'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/Acknowledgement'}}}
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Stored, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/members/{member}/failures:
    post:
      operationId: reportFailure
      tags: [groups]
      summary: Count a failed try, and park the entry after `maxTries`
      description: The error is stored as one line of up to 200 characters. In a partition with state, only a checkpoint can park an entry.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/member'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/EntryFailure'}}}
      responses:
        '200':
          description: Counted
          content: {application/json: {schema: {$ref: '#/components/schemas/FailureCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/FailureCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/parked:
    get:
      operationId: listParked
      tags: [groups]
      summary: The parked entries and their errors
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/parked/replay:
    post:
      operationId: replayParked
      tags: [groups]
      summary: Deliver parked entries again
      description: Needs `parley-admin`.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ParkedSelection'}}}
      responses:
        '200':
          description: Requested
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/parked/discard:
    post:
      operationId: discardParked
      tags: [groups]
      summary: Give up on parked entries
      description: Needs `parley-admin`. The entries stay in the log.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ParkedSelection'}}}
      responses:
        '200':
          description: Discarded
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/rewind:
    post:
      operationId: rewindGroup
      tags: [groups]
      summary: Restart all partitions from a new start, in a new epoch
      description: Needs `parley-admin`. Parked entries before the new start stay parked. So does one that another node parks during the rewind, but without its error.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/GroupRewind'}}}
      responses:
        '200':
          description: Rewound
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/savepoint:
    get:
      operationId: saveGroup
      tags: [groups]
      summary: Download the cursors, states and parked entries of all partitions
      description: The file holds up no retention, and no erasure reaches it. A group that is overrun, or belongs to a sink or a site's link, gets 409.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The savepoint
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
          headers:
            Content-Disposition: {description: Names the file, schema: {type: string}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '422': {$ref: '#/components/responses/VerificationFailed'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    post:
      operationId: loadGroup
      tags: [groups]
      summary: Put all partitions back to a savepoint, in a new epoch
      description: Needs `parley-admin`. Creates the group if there is none. A damaged file gets 400, and a node that lacks the savepoint's entries responds with 503.
        The response is 409 if later entries have expired or are lost, or if the file does not fit the cluster or the group.
      parameters:
      - $ref: '#/components/parameters/group'
      - {name: discardExpired, in: query, description: 'Gives up parked entries that have expired, and entries that are lost', schema: {type: boolean, default: false}}
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: Loaded
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Group'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/checkpoints:
    post:
      operationId: requestGroupCheckpoint
      tags: [groups]
      summary: Ask the members for a checkpoint
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202':
          description: Members learn of it when they renew their leases
          content: {application/json: {schema: {$ref: '#/components/schemas/RequestedCheckpoint'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/rebalance:
    get:
      operationId: previewRebalance
      tags: [groups]
      summary: The moves that a change would cause
      parameters:
      - $ref: '#/components/parameters/group'
      - {name: join, in: query, description: 'Members that would join', schema: {type: array, items: {type: string}}}
      - {name: leave, in: query, description: 'Members that would leave', schema: {type: array, items: {type: string}}}
      - {name: assign, in: query, description: 'Manual assignments, such as `3:worker-1`', schema: {type: array, items: {type: string}}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A preview; nothing has changed
          content: {application/json: {schema: {$ref: '#/components/schemas/Rebalance'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/moves:
    get:
      operationId: listMoves
      tags: [groups]
      summary: The latest moves of partitions
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The last 256, newest first
          content: {application/json: {schema: {$ref: '#/components/schemas/PartitionMoves'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/partitions/{partition}/owner:
    put:
      operationId: assignPartition
      tags: [groups]
      summary: Assign a partition manually
      description: Needs `parley-admin`. The member must be live, and gets it once the owner has released it.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/partition'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PartitionOwner'}}}
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Assigned, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: unassignPartition
      tags: [groups]
      summary: End a manual assignment
      description: Needs `parley-admin`.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/partition'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Ended, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/partitions/{partition}/states:
    post:
      operationId: uploadPartitionState
      tags: [groups]
      summary: Upload a state for a checkpoint
      description: This node keeps it for some minutes. A partition's states together may have `parley.groups.max-state` bytes.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/partition'
      - {name: base, in: query, description: 'The root of a state of this partition, which supplies the chunks that the body omits', schema: {$ref: '#/components/schemas/Hash'}}
      - {name: size, in: query, description: 'With `base`: the size of the new state', schema: {type: integer, format: int64, minimum: 0}}
      - {name: chunks, in: query, description: 'With `base`: the 64 KiB chunks in the body, such as `3,7-9`', schema: {type: string}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: Uploaded
          content: {application/json: {schema: {$ref: '#/components/schemas/UploadedState'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/groups/{group}/states/{name}:
    get:
      operationId: getStateValues
      tags: [groups]
      summary: The keys and values of a Java processor's state
      description: Streams the latest checkpoint of each partition. A wrong codec or another layout gets 400, or closes the connection if the response has begun.
      parameters:
      - $ref: '#/components/parameters/group'
      - {name: name, in: path, required: true, schema: {type: string}}
      - {name: codec, in: query, description: 'The codec that wrote the values. Default: `json`, which also reads `longs`', schema: {type: string, enum: [json, longs, text, bytes]}}
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: All keys, by partition and otherwise unordered
          content:
            application/json: {schema: {$ref: '#/components/schemas/StateValues'}}
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '422': {$ref: '#/components/responses/VerificationFailed'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/partitions/{partition}/states/{name}:
    get:
      operationId: getPartitionState
      tags: [groups]
      summary: Download a state of a kept checkpoint
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/partition'
      - {name: name, in: path, required: true, schema: {type: string}}
      - {name: root, in: query, description: 'Default: the root in the latest checkpoint', schema: {$ref: '#/components/schemas/Hash'}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The verified bytes
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '422': {$ref: '#/components/responses/VerificationFailed'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/partitions/{partition}/checkpoints:
    post:
      operationId: storePartitionCheckpoint
      tags: [groups]
      summary: Store a cursor, states and parked entries as one unit
      description: Upload the states to the same node first. Writes nothing if only leases lie between the cursors and all else is equal.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/partition'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/PartitionProgress'}}}
      responses:
        '200':
          description: The latest checkpoint
          content: {application/json: {schema: {$ref: '#/components/schemas/PartitionCheckpoint'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/PartitionCheckpoint'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/GroupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    get:
      operationId: listPartitionCheckpoints
      tags: [groups]
      summary: A partition's kept checkpoints
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/partition'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Newest first
          content: {application/json: {schema: {$ref: '#/components/schemas/PartitionCheckpoints'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/groups/{group}/partitions/{partition}/restore:
    get:
      operationId: restorePartition
      tags: [groups]
      summary: Find the latest checkpoint that verifies
      description: The node briefly tries to fetch missing states from its peers, and responds 503 while they are still arriving.
      parameters:
      - $ref: '#/components/parameters/group'
      - $ref: '#/components/parameters/partition'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Where to continue
          content: {application/json: {schema: {$ref: '#/components/schemas/PartitionRestore'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/counters:
    get:
      operationId: listCounters
      tags:
      - counters
      summary: Names and values
      parameters:
      - name: prefix
        in: query
        description: The prefix of the names
        schema:
          type: string
          maxLength: 200
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page, in the order of this node's database; `events` and `activity`, which the log keeps
            itself, come first
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CounterPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/counters/{name}:
    get:
      operationId: getCounter
      tags:
      - counters
      summary: One counter
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The counter at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Counter'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      operationId: resetCounter
      tags: [counters]
      summary: Reset and delete a counter
      description: Removes the changes that this node has seen; concurrent ones survive. A later change starts from 0.
      parameters:
      - {name: name, in: path, required: true, description: Percent-encoded UTF-8, schema: {type: string, minLength: 1, maxLength: 200}}
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202':
          description: Still replicating to `Parley-Nodes`
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '204':
          description: Reset, or unknown
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/counters/{name}/increments:
    post:
      operationId: increment
      tags:
      - counters
      summary: Add to a counter
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        description: 'Default: 1.'
        required: false
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/By'
      responses:
        '200':
          description: The counter at this node after the change
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Counter'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingCounter'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/counters/{name}/decrements:
    post:
      operationId: decrement
      tags:
      - counters
      summary: Subtract from a counter
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        description: 'Default: 1.'
        required: false
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/By'
      responses:
        '200':
          description: The counter at this node after the change
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Counter'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingCounter'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/counter-expiries:
    get:
      operationId: listCounterExpiries
      tags: [counters]
      summary: The rules by which idle counters expire
      description: It lists those that can apply to a counter that the caller may read.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: All rules
          content: {application/json: {schema: {$ref: '#/components/schemas/CounterExpiries'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/counter-expiries/{prefix}:
    put:
      operationId: putCounterExpiry
      tags: [counters]
      summary: Let the idle counters under a prefix expire
      description: Needs `parley-admin`, and is audited. A change that is concurrent with an expiry survives it.
      parameters:
      - {name: prefix, in: path, required: true, description: "The prefix of the counters' names, percent-encoded", schema: {type: string, minLength: 1, maxLength: 200}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CounterExpiryChange'}
            example: {idle: 10m}
      responses:
        '200':
          description: The rule
          content: {application/json: {schema: {$ref: '#/components/schemas/CounterExpiry'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
          content: {application/json: {schema: {$ref: '#/components/schemas/CounterExpiry'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteCounterExpiry
      tags: [counters]
      summary: Delete the rule of a prefix
      description: Needs `parley-admin`, and is audited.
      parameters:
      - {name: prefix, in: path, required: true, description: "The prefix of the counters' names, percent-encoded", schema: {type: string, minLength: 1, maxLength: 200}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '204':
          description: Deleted
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/reads:
    post:
      operationId: readNames
      tags:
      - batch
      summary: Read many counters, maxima, registers, members of sets and entries of maps in one request
      description: Changes nothing. It takes 1 to 256 names in up to 64 KiB. The names are read one after the other, so the result is no snapshot.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NamesToRead'
            example: {counters: [visits], registers: [motd]}
      responses:
        '200':
          description: The result of each name
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReadResults'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/batch:
    post:
      operationId: writeBatch
      tags:
      - batch
      summary: Write many things in one request
      description: 'Each line, or each element of a JSON array, is one write. It is answered as the same write alone would be, in the same order. If a line is not a write, the whole
        request is refused and nothing is written. With an Idempotency-Key or a Parley-Lane the batch is one commit, and a repeat gets the first result of every line. If it then has only appends without a `key`, it is atomic.'
      parameters:
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - name: Parley-Deadline
        in: header
        description: 'The latest timestamp that the writes may get, in microseconds since 1970 by the nodes'' `Parley-Time`. It lets the request fail over, and needs a Parley-Lane, `atomic=false` and at most 10,000 lines.
          If it has passed or is over two minutes ahead, the node writes nothing and responds 409 `deadline-missed`'
        schema:
          type: string
          pattern: ^[0-9]{1,18}$
      - name: Parley-Time
        in: header
        description: With a Parley-Deadline, the writes get later timestamps than this. The node responds 503 while the time is over half of `parley.clock.max-ahead` ahead of its clock, and ignores a time that is over all of it ahead
        schema:
          type: string
          pattern: ^[0-9]{1,18}$
      - name: Parley-Failover
        in: header
        description: 'Up to 15 earlier attempts that may have applied this request, the first one first, as in `n1@DEADLINE, n2@DEADLINE`. Send the same Parley-Lane and body, and a new Parley-Deadline.
          Each item that succeeds takes effect once. An item that is refused, as with 409 `no-failover`, may have been applied by an earlier attempt'
        schema:
          type: string
      - name: atomic
        in: query
        description: 'By default all lines are written, or none, and the first line that cannot be written is the answer. `false`: each line succeeds or fails on its own, so check the status of each item'
        schema:
          type: boolean
          default: true
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: array
              minItems: 1
              items:
                $ref: '#/components/schemas/BatchLine'
            example:
            - {op: append, json: {order: 7}, key: order-7}
            - {op: append, text: hello}
            - {op: increment, name: visits, by: 2}
            - {op: raise, name: high-water, value: 42}
            - {op: put, name: motd, text: good morning, ifNoneMatch: '*'}
            - {op: delete, name: old}
          application/x-ndjson:
            schema:
              $ref: '#/components/schemas/BatchLine'
          application/jsonl:
            schema:
              $ref: '#/components/schemas/BatchLine'
      responses:
        '200':
          description: The result of each line
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BatchAnswers'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Time:
              $ref: '#/components/headers/Parley-Time'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingBatchAnswers'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/maxima:
    get:
      operationId: listMaxima
      tags:
      - maxima
      summary: Names and values
      parameters:
      - name: prefix
        in: query
        description: The prefix of the names
        schema:
          type: string
          maxLength: 200
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page, in the order of this node's database
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MaximumPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/maxima/{name}:
    get:
      operationId: getMaximum
      tags:
      - maxima
      summary: One maximum
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The maximum at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Maximum'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    post:
      operationId: raise
      tags:
      - maxima
      summary: Raise a maximum, if the value is greater
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/Raise'
      responses:
        '200':
          description: The maximum at this node after the change
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Maximum'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingMaximum'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
    delete:
      operationId: resetMaximum
      tags: [maxima]
      summary: Reset and delete a maximum
      description: Removes the values that this node has seen; concurrent ones survive.
      parameters:
      - {name: name, in: path, required: true, description: Percent-encoded UTF-8, schema: {type: string, minLength: 1, maxLength: 200}}
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202':
          description: Still replicating to `Parley-Nodes`
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '204':
          description: Reset, or unknown
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/registers:
    get:
      operationId: listRegisters
      tags:
      - registers
      summary: Names, stamps and sizes
      parameters:
      - name: prefix
        in: query
        description: The prefix of the names
        schema:
          type: string
          maxLength: 200
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - name: values
        in: query
        description: Whether to include the values. A page then ends at 1 MiB
        schema: {type: boolean, default: false}
      responses:
        '200':
          description: A page, in the order of this node's database
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RegisterPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/registers/{name}:
    get:
      operationId: getRegister
      tags:
      - registers
      summary: The value
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - name: If-Match
        in: header
        description: '`*` or stamps in double quotes; weak ones match none'
        schema:
          type: string
      - name: If-None-Match
        in: header
        description: '`*` or stamps in double quotes'
        schema:
          type: string
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: 'The bytes as they were written, with their media type. Never to be run as a page: `nosniff`,
            and a `sandbox` policy.'
          content:
            '*/*':
              schema:
                type: string
                format: binary
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            Parley-Origin:
              description: Who wrote it
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
            X-Content-Type-Options:
              schema:
                type: string
                enum:
                - nosniff
            Content-Security-Policy:
              schema:
                type: string
                enum:
                - sandbox
            ETag:
              description: The stamp of the write, in double quotes
              schema:
                type: string
        '304':
          description: The register still has the given stamp
          headers:
            ETag:
              description: The stamp of the write, in double quotes
              schema:
                type: string
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            Parley-Origin:
              description: Who wrote it
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    put:
      operationId: putRegister
      tags:
      - registers
      summary: Write a value
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - name: If-Match
        in: header
        description: '`*` or stamps in double quotes; checked against this node''s replica alone'
        schema:
          type: string
      - name: If-None-Match
        in: header
        description: '`*`: only if it does not exist at this node; or stamps in double quotes: only if it has none of them'
        schema:
          type: string
      - name: Parley-Expires
        in: header
        description: When the value expires on all nodes, as a duration, an RFC 3339 time or an HTTP date. A past time expires it at once. Without it the value stays, even if the previous one had an expiry
        schema:
          type: string
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        description: 'Any bytes, with their media type (default: application/octet-stream).'
        required: false
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
          '*/*':
            schema:
              type: string
              format: binary
      responses:
        '200':
          description: Written, durable at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RegisterWrite'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            ETag:
              description: The stamp of the write, in double quotes
              schema:
                type: string
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            Parley-Origin:
              description: Who wrote it
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
        '202':
          $ref: '#/components/responses/PendingRegisterWrite'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
    delete:
      operationId: deleteRegister
      tags:
      - registers
      summary: Delete a register; a deletion wins or loses like any other write
      parameters:
      - name: name
        in: path
        required: true
        description: Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
        schema:
          type: string
          minLength: 1
          maxLength: 200
      - name: If-Match
        in: header
        description: '`*` or stamps in double quotes; checked against this node''s replica alone'
        schema:
          type: string
      - name: If-None-Match
        in: header
        description: '`*`: only if it does not exist at this node; or stamps in double quotes: only if it has none of them'
        schema:
          type: string
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      responses:
        '200':
          description: Written, durable at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RegisterWrite'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            ETag:
              description: The stamp of the write, in double quotes
              schema:
                type: string
            Parley-Origin:
              description: Who wrote it
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
        '202':
          $ref: '#/components/responses/PendingRegisterWrite'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/sets:
    get:
      operationId: listSets
      tags: [sets]
      summary: The names of the sets that have a member
      parameters:
      - {name: prefix, in: query, description: The prefix of the names, schema: {type: string, maxLength: 200}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/CollectionPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sets/{name}:
    get:
      operationId: listSetMembers
      tags: [sets]
      summary: A set's members
      description: An unknown set is empty. A page can be short or empty although it has `next`.
      parameters:
      - $ref: '#/components/parameters/collection'
      - {name: prefix, in: query, description: The prefix of the members, schema: {type: string, maxLength: 200}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sets/{name}/size:
    get:
      operationId: getSetSize
      tags: [sets]
      summary: The number of a set's members
      description: The node counts them while writes go on. It leaves out the reservations of claims. An unknown set is empty.
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The number
          content: {application/json: {schema: {$ref: '#/components/schemas/CollectionSize'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sets/{name}/members/{member}:
    get:
      operationId: getSetMember
      tags: [sets]
      summary: One member
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/setMember'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The member, with each add that is in effect
          content: {application/json: {schema: {$ref: '#/components/schemas/Element'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: addSetMember
      tags: [sets]
      summary: Add a member
      description: The add survives a removal that has not seen it.
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/setMember'
      - $ref: '#/components/parameters/elementIfMatch'
      - $ref: '#/components/parameters/elementIfNoneMatch'
      - $ref: '#/components/parameters/replaces'
      - $ref: '#/components/parameters/elementExpires'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Written, durable at this node
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementWrite'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            ETag: {description: 'The stamp of the write, in double quotes. Absent if the write leaves rivals, or the caller may not read them', schema: {type: string}}
        '202':
          description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementWrite'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            ETag: {description: 'The stamp of the write, in double quotes. Absent if the write leaves rivals, or the caller may not read them', schema: {type: string}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: removeSetMember
      tags: [sets]
      summary: Remove a member
      description: Removes the adds that this node has, or those in `Parley-Replaces`. It is no error if there are none.
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/setMember'
      - $ref: '#/components/parameters/elementIfMatch'
      - $ref: '#/components/parameters/elementIfNoneMatch'
      - $ref: '#/components/parameters/replaces'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Written, durable at this node
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementRemoval'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
        '202':
          description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementRemoval'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/maps:
    get:
      operationId: listMaps
      tags: [maps]
      summary: The names of the maps that have an entry
      parameters:
      - {name: prefix, in: query, description: The prefix of the names, schema: {type: string, maxLength: 200}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/CollectionPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/maps/{name}:
    get:
      operationId: listMapEntries
      tags: [maps]
      summary: A map's entries with all their values
      description: An unknown map is empty. A page ends at 1 MiB of values, and can be short or empty although it has `next`.
      parameters:
      - $ref: '#/components/parameters/collection'
      - {name: prefix, in: query, description: The prefix of the keys, schema: {type: string, maxLength: 200}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/maps/{name}/size:
    get:
      operationId: getMapSize
      tags: [maps]
      summary: The number of a map's keys
      description: The node counts them while writes go on. It leaves out the reservations of claims. An unknown map is empty.
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The number
          content: {application/json: {schema: {$ref: '#/components/schemas/CollectionSize'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/maps/{name}/entries/{key}:
    get:
      operationId: getMapEntry
      tags: [maps]
      summary: The latest value of a key
      description: The header `Parley-Values` is above 1 if concurrent writes have left other values.
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/mapKey'
      - $ref: '#/components/parameters/elementIfMatch'
      - $ref: '#/components/parameters/elementIfNoneMatch'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The bytes as they were written, with their media type
          content: {'*/*': {schema: {type: string, format: binary}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            ETag: {description: 'The version, which names all values, in double quotes', schema: {type: string}}
            Parley-Origin: {description: Who wrote the latest value, schema: {$ref: '#/components/schemas/Origin'}}
            Parley-Timestamp: {description: 'When, by the hybrid clock', schema: {$ref: '#/components/schemas/Time'}}
        '304':
          description: The entry still has the given version
          headers:
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            ETag: {description: 'The version, which names all values, in double quotes', schema: {type: string}}
            Parley-Origin: {description: Who wrote the latest value, schema: {$ref: '#/components/schemas/Origin'}}
            Parley-Timestamp: {description: 'When, by the hybrid clock', schema: {$ref: '#/components/schemas/Time'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putMapEntry
      tags: [maps]
      summary: Write a value
      description: Replaces the values that this node has, or those in `Parley-Replaces`. Any other value stays as a rival.
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/mapKey'
      - $ref: '#/components/parameters/elementIfMatch'
      - $ref: '#/components/parameters/elementIfNoneMatch'
      - $ref: '#/components/parameters/replaces'
      - $ref: '#/components/parameters/elementExpires'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: 'Any bytes, with their media type (default: application/octet-stream).'
        required: false
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
          '*/*': {schema: {type: string, format: binary}}
      responses:
        '200':
          description: Written, durable at this node
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementWrite'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            ETag: {description: 'The stamp of the write, in double quotes. Absent if the write leaves rivals, or the caller may not read them', schema: {type: string}}
        '202':
          description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementWrite'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
            Parley-Expires: {$ref: '#/components/headers/Parley-Expires'}
            ETag: {description: 'The stamp of the write, in double quotes. Absent if the write leaves rivals, or the caller may not read them', schema: {type: string}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: removeMapEntry
      tags: [maps]
      summary: Remove a key's values
      description: Removes the values that this node has, or those in `Parley-Replaces`. It is no error if there are none.
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/mapKey'
      - $ref: '#/components/parameters/elementIfMatch'
      - $ref: '#/components/parameters/elementIfNoneMatch'
      - $ref: '#/components/parameters/replaces'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Written, durable at this node
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementRemoval'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
        '202':
          description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementRemoval'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Values: {$ref: '#/components/headers/Parley-Values'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/maps/{name}/entries/{key}/values:
    get:
      operationId: getMapValues
      tags: [maps]
      summary: All values of a key
      parameters:
      - $ref: '#/components/parameters/collection'
      - $ref: '#/components/parameters/mapKey'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The latest value and its rivals
          content: {application/json: {schema: {$ref: '#/components/schemas/Element'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/conflicts:
    get:
      operationId: listMapConflicts
      tags: [maps]
      summary: The entries of maps that have several values
      description: It may read the keys of all maps with the prefix. A page can be short or empty although it has `next`.
      parameters:
      - {name: prefix, in: query, description: The prefix of the maps' names, schema: {type: string, maxLength: 200}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/ElementPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/checkpoints:
    post:
      operationId: openCheckpoint
      tags:
      - checkpoints
      summary: Open a checkpoint
      description: The other nodes learn of it by gossip. Nobody coordinates it; each node may die at any moment. Equal openings of one id count as one. In a series, a writer may open it whose `writeNames` cover the series. Without a series, it needs `parley-admin`. An id that exists in another series gets 409. A series can have 300 checkpoints, collecting or kept, and callers can have 1,000 without a series. Further ones are refused until some are ended or removed (507, `limit-reached`).
      parameters:
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CheckpointOpening'
      responses:
        '200':
          description: A checkpoint with this id and the same contents is already open. The body shows its status
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Checkpoint'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The checkpoint
              schema:
                type: string
                format: uri
        '201':
          description: Opened, durable at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Checkpoint'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
            Location:
              description: The checkpoint
              schema:
                type: string
                format: uri
        '202':
          $ref: '#/components/responses/PendingCheckpoint'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
    get:
      operationId: listCheckpoints
      tags:
      - checkpoints
      summary: The checkpoints of a series, the latest opened first
      parameters:
      - name: series
        in: query
        description: 'A series, or `*` for every checkpoint that the caller may read. Default: the checkpoints without a series'
        schema:
          type: string
      - name: status
        in: query
        description: Only checkpoints with this status
        schema:
          $ref: '#/components/schemas/CheckpointStatus'
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CheckpointPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/checkpoints/latest:
    get:
      operationId: latestCheckpoint
      tags:
      - checkpoints
      summary: The latest complete checkpoint
      description: In a series, the complete one that was opened last. Otherwise the one without a series that became complete last.
      parameters:
      - $ref: '#/components/parameters/checkpointSeries'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The checkpoint at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Checkpoint'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/checkpoints/policy:
    get:
      operationId: getCheckpointPolicy
      tags:
      - checkpoints
      summary: When checkpoints are opened automatically, and how long they are kept
      parameters:
      - $ref: '#/components/parameters/checkpointSeries'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The current policy
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CheckpointPolicy'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    patch:
      operationId: changeCheckpointPolicy
      tags:
      - checkpoints
      summary: Change fields of the policy, on all nodes; changes of different fields do not undo each other
      description: A series has no interval, and follows the cluster's policy in the fields that it has not set.
      parameters:
      - $ref: '#/components/parameters/checkpointSeries'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CheckpointPolicyChange'
          application/merge-patch+json:
            schema:
              $ref: '#/components/schemas/CheckpointPolicyChange'
      responses:
        '200':
          description: The current policy at this node after the change
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CheckpointPolicy'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingCheckpointPolicy'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/checkpoints/{id}:
    get:
      operationId: getCheckpoint
      tags:
      - checkpoints
      summary: One checkpoint
      parameters:
      - name: id
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/CheckpointId'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The checkpoint at this node
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Checkpoint'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      operationId: endCheckpoint
      tags:
      - checkpoints
      summary: Abort an open checkpoint, or remove a finished one
      description: In a series, a writer may do this whose `writeNames` cover the series. Otherwise it needs `parley-admin`.
      parameters:
      - name: id
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/CheckpointId'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      responses:
        '200':
          description: What was done
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CheckpointEnd'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingCheckpointEnd'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/checkpoints/{id}/values:
    get:
      operationId: getCheckpointValues
      tags: [checkpoints]
      summary: The values in an automatic checkpoint
      description: 'Omits the names that the caller may not read.'
      parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/CheckpointId'}}
      - {name: name, in: query, description: Only this name, schema: {type: string}}
      - {name: prefix, in: query, description: Only the names that begin with it, schema: {type: string}}
      - {name: type, in: query, schema: {type: string, enum: [counter, maximum, register, set, map]}}
      - {name: node, in: query, description: 'Whose snapshot is read; default: this node''s, or else the first', schema: {$ref: '#/components/schemas/NodeId'}}
      - {name: limit, in: query, description: 'How many items get a line; default: all. The last line counts all', schema: {type: integer, minimum: 1, maximum: 1000}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: 'A line for each item, by name, with `type`, `name`, the `key` of a member or entry, and `values`, the latest first. A value has `value` for a number, `mediaType` with `text` or `base64`, and `expires`. Lines with `percent` show the progress. The last line has `end` with the snapshot''s `node` and the number of `items`, or else `error` with a problem'
          content:
            application/x-ndjson: {schema: {type: string}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '422': {$ref: '#/components/responses/VerificationFailed'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/checkpoints/{id}/diff:
    get:
      operationId: diffCheckpoint
      tags: [checkpoints]
      summary: The values that differ from those in a checkpoint
      description: 'Without `to`, it compares with this node now, and is the preview of a revert.'
      parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/CheckpointId'}}
      - {name: name, in: query, description: Only this name, schema: {type: string}}
      - {name: prefix, in: query, description: Only the names that begin with it, schema: {type: string}}
      - {name: type, in: query, schema: {type: string, enum: [counter, maximum, register, set, map]}}
      - {name: node, in: query, description: 'Whose snapshot is read; default: this node''s, or else the first', schema: {$ref: '#/components/schemas/NodeId'}}
      - {name: to, in: query, description: Another automatic checkpoint, schema: {$ref: '#/components/schemas/CheckpointId'}}
      - {name: limit, in: query, description: 'How many items get a line; default: all. The last line counts all', schema: {type: integer, minimum: 1, maximum: 1000}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: 'Lines as for the values, but an item has the lists `before` and `after`. If a revert would leave it alone, it has `skipped` (`expired` or `refused`) and a `detail`. `end` counts those by reason in `skipped`, and has the `preview`'
          content:
            application/x-ndjson: {schema: {type: string}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '422': {$ref: '#/components/responses/VerificationFailed'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/checkpoints/{id}/revert:
    post:
      operationId: revertToCheckpoint
      tags: [checkpoints]
      summary: Undo the differences that a preview has shown
      description: 'Send it to the node that has made the preview, as the same user. It is not atomic, and is safe to repeat.'
      parameters:
      - {name: id, in: path, required: true, schema: {$ref: '#/components/schemas/CheckpointId'}}
      - {name: limit, in: query, description: 'How many items get a line; default: all. The last line counts all', schema: {type: integer, minimum: 1, maximum: 1000}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [preview]
              properties:
                preview: {type: string, description: From the last line of the differences}
      responses:
        '200':
          description: 'Lines as for the differences. An item is reverted unless it has `skipped`, which is `changed` if it was written since the preview'
          content:
            application/x-ndjson: {schema: {type: string}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '422': {$ref: '#/components/responses/VerificationFailed'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/checkpoints/{id}/verification:
    post:
      operationId: verifyCheckpoint
      tags:
      - checkpoints
      summary: Hash all states of a checkpoint again
      description: Waits up to ten minutes. It checks the states submitted so far, so `valid` does not mean that the checkpoint is complete. One without states is not valid.
      parameters:
      - name: id
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/CheckpointId'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        '200':
          description: The result of the verification
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CheckpointReport'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/checkpoints/{id}/nodes/{node}:
    put:
      operationId: submitState
      tags:
      - checkpoints
      summary: Submit the state of an expected node
      description: 'Send the state to any node. Repeating the request gives the same answer; another state of that node
        is a conflict.'
      parameters:
      - name: id
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/CheckpointId'
      - name: node
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/NodeId'
      - name: logicalTime
        in: query
        required: true
        description: How far that node is, by its own measure; not less than in its last complete checkpoint of the same series that was not automatic
        schema:
          type: integer
          format: int64
          minimum: 0
      - name: Parley-Root
        in: header
        description: The root that the body must have
        schema:
          $ref: '#/components/schemas/Hash'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - $ref: '#/components/parameters/prefer'
      requestBody:
        description: Any bytes, from 1 up to the limit, with or without Content-Length. They are not kept in memory.
        required: true
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
          '*/*':
            schema:
              type: string
              format: binary
      responses:
        '200':
          description: Stored at this node; the states of other nodes are still missing
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SubmittedState'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '201':
          description: Stored, and the checkpoint is now complete
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SubmittedState'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Parley-Nodes:
              $ref: '#/components/headers/Parley-Nodes'
        '202':
          $ref: '#/components/responses/PendingSubmittedState'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '422':
          $ref: '#/components/responses/VerificationFailed'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
  /api/v1/checkpoints/{id}/nodes/{node}/state:
    get:
      operationId: getState
      tags:
      - checkpoints
      summary: The bytes of a state
      description: The node checks all bytes before it answers. A chunk that is damaged here is fetched
        from a peer.
      parameters:
      - name: id
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/CheckpointId'
      - name: node
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/NodeId'
      - name: Range
        in: header
        description: 'One range of bytes; for several, or for another unit, the answer is all of them'
        schema:
          type: string
        example: bytes=0-65535
      - name: If-Range
        in: header
        description: 'The root in double quotes: if the state has another one, Range is ignored'
        schema:
          type: string
      - name: If-Match
        in: header
        description: '`*` or roots in double quotes; weak ones match none'
        schema:
          type: string
      - name: If-None-Match
        in: header
        description: '`*` or roots in double quotes'
        schema:
          type: string
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: All bytes
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            ETag:
              description: The root of the state, in double quotes
              schema:
                type: string
            Accept-Ranges:
              schema:
                type: string
                enum:
                - bytes
            Parley-Origin:
              description: The node that accepted the state
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
            X-Content-Type-Options:
              schema:
                type: string
                enum:
                - nosniff
            Content-Security-Policy:
              schema:
                type: string
                enum:
                - sandbox
        '206':
          description: The bytes of the range
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
            Content-Range:
              description: Which bytes, of how many
              schema:
                type: string
            ETag:
              description: The root of the state, in double quotes
              schema:
                type: string
            Accept-Ranges:
              schema:
                type: string
                enum:
                - bytes
            Parley-Origin:
              description: The node that accepted the state
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
            X-Content-Type-Options:
              schema:
                type: string
                enum:
                - nosniff
            Content-Security-Policy:
              schema:
                type: string
                enum:
                - sandbox
        '304':
          description: The state still has the given root
          headers:
            ETag:
              description: The root of the state, in double quotes
              schema:
                type: string
            Accept-Ranges:
              schema:
                type: string
                enum:
                - bytes
            Parley-Origin:
              description: The node that accepted the state
              schema:
                $ref: '#/components/schemas/Origin'
            Parley-Timestamp:
              description: When, by the hybrid clock
              schema:
                $ref: '#/components/schemas/Time'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '412':
          $ref: '#/components/responses/PreconditionFailed'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '416':
          $ref: '#/components/responses/RangeNotSatisfiable'
        '421':
          $ref: '#/components/responses/Misdirected'
        '422':
          $ref: '#/components/responses/VerificationFailed'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/checkpoints/{id}/nodes/{node}/proofs/{chunk}:
    get:
      operationId: getProof
      tags:
      - checkpoints
      summary: The proof that a chunk of a state is under the combined root
      description: It can be checked without a server.
      parameters:
      - name: id
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/CheckpointId'
      - name: node
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/NodeId'
      - name: chunk
        in: path
        required: true
        description: Its index; chunks have 64 KiB
        schema:
          type: integer
          minimum: 0
          maximum: 16383
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The proof
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ChunkProof'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/checkpoints/{id}/nodes/{node}/increment:
    get:
      operationId: getIncrement
      tags:
      - checkpoints
      summary: What a state adds to the node's previous one
      parameters:
      - name: id
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/CheckpointId'
      - name: node
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/NodeId'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Automatic and submitted states are separate series
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StateIncrement'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '422':
          $ref: '#/components/responses/VerificationFailed'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/replica:
    get:
      operationId: replica
      tags:
      - replica
      summary: What this node holds, as hashes
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: 'Equal state digests: equal state'
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Replica'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/replica/verification:
    get:
      operationId: verificationProgress
      tags:
      - replica
      summary: How far the running verification is
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Its progress
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VerificationProgress'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    post:
      operationId: verify
      tags:
      - replica
      summary: Read the whole store again and compare it with the roots
      description: Waits up to ten minutes; a second call joins the first.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        '200':
          description: The result of the verification
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Verification'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/replica/export:
    get:
      operationId: exportReplica
      tags: [replica]
      summary: Download this node's data as one file
      description: Entries, cells, signed heads and states, without erased bodies and password hashes. A failure midway closes the connection.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - {name: after, in: query, description: Leaves out what this cursor covers, schema: {type: string}}
      responses:
        '200':
          description: The file
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '410': {$ref: '#/components/responses/CursorExpired'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/replica/import:
    post:
      operationId: importReplica
      tags: [replica]
      summary: Verify and merge an export
      description: Each part is verified and then merged, and stays merged after any error. Send the file again to resume.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - {name: foreign, in: query, description: Accepts a file that has nothing in common with this node's data, schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: The whole file is merged
          content: {application/json: {schema: {$ref: '#/components/schemas/ImportResult'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/replica/restamping:
    post:
      operationId: restamp
      tags:
      - replica
      summary: Correct the timestamps of writes that this node made with a wrong clock
      description: >-
        For a node whose clock was wrong while nobody could tell, and is right again. Values stay.
        Entries move to a new incarnation, with `copyOf` naming the original. Each peer is asked what it has, and this node sends nothing
        meanwhile, 10 s at the most. The call is refused unless each peer is live and answers, or is removed, and has
        none of these cells. Reads all of this node's own log; writes wait meanwhile.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        '200':
          description: How many cells got new timestamps; 0 if none was too far ahead
          content:
            application/json:
              schema:
                type: object
                properties:
                  origin:
                    type: string
                  cells:
                    type: integer
                    format: int64
                  warnings: {type: array, items: {type: string}, description: 'Present if entries without an id, or corrections, are copied a second time'}
                  warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
                required:
                - origin
                - cells
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/replica/forks:
    get:
      operationId: listForks
      tags: [replica]
      summary: What only this node's side of each fork has
      description: Needs `parley-admin`. Compares whole logs with a peer, which can take minutes. `limit` applies to each fork's writes.
      parameters:
      - {name: origin, in: query, description: Only this fork. Required with `after`, schema: {$ref: '#/components/schemas/Origin'}}
      - {name: peer, in: query, description: The node to compare with, schema: {$ref: '#/components/schemas/NodeId'}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Up to 16 forks
          content: {application/json: {schema: {$ref: '#/components/schemas/ForkList'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/replica/forks/{origin}/resolution:
    post:
      operationId: resolveFork
      tags: [replica]
      summary: Write this side of a fork again under a new incarnation, and take the other side
      description: Call the node that the origin names, then every other node that had its side. The node is not ready meanwhile, which can take minutes. Safe to repeat. A 409 says what the call needs first.
      parameters:
      - $ref: '#/components/parameters/origin'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: '#/components/schemas/ForkResolution'}}}
      responses:
        '200':
          description: The node has taken the other side
          content: {application/json: {schema: {$ref: '#/components/schemas/ResolvedFork'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/status:
    get:
      operationId: status
      tags:
      - operations
      summary: The status of this node, and why it is not ready
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Its status
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Status'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/cluster:
    get:
      operationId: cluster
      tags:
      - operations
      summary: All nodes as this one sees them, and what each has
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The current view of the cluster
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Cluster'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/history:
    get:
      operationId: history
      tags:
      - operations
      summary: Figures of this node's last hour
      parameters:
      - name: after
        in: query
        description: The next of an earlier answer, to get only newer values
        schema:
          type: string
          pattern: '^[0-9]{1,18}$'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: One array for each figure, a value for each step
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/History'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/events:
    get:
      operationId: listEvents
      tags:
      - operations
      summary: What happened to this node and to those that it knows; the newest first
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EventPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/tokens:
    get:
      operationId: listTokens
      tags: [users]
      summary: The API tokens, by name
      description: Administrators see all, and other callers their own. Revoked tokens are left out.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The tokens, without their secrets
          content: {application/json: {schema: {$ref: '#/components/schemas/TokenList'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: issueToken
      tags: [users]
      summary: Issue an API token, or a link for a customer
      description: It allows no more than the caller may. Every request issues a new token, even with an idempotency key.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/TokenRequest'}}}
      responses:
        '201':
          description: The token, which is shown only once
          content: {application/json: {schema: {$ref: '#/components/schemas/IssuedToken'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: revokeTokensOfIssuer
      tags: [users]
      summary: Revoke a person's sessions, links and API tokens
      description: It includes those that this node has not heard of, and does not prevent a new login.
      parameters:
      - {name: issuer, in: query, required: true, schema: {type: string}, description: 'A user, `sso:NAME` or `token:SUBJECT`'}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Revoked
          content: {application/json: {schema: {$ref: '#/components/schemas/RevokedTokens'}}}
          headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}
        '202': {description: Still replicating to `Parley-Nodes`, content: {application/json: {schema: {$ref: '#/components/schemas/RevokedTokens'}}}, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/tokens/{id}:
    delete:
      operationId: revokeToken
      tags: [users]
      summary: Revoke an API token, link or session, and all that it has issued
      description: Its issuer, an administrator, and an API token or session itself may do so. It is audited.
      parameters:
      - {name: id, in: path, required: true, schema: {type: string}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Revoked, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/users:
    get:
      operationId: listUsers
      tags:
      - users
      summary: All users, by name
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/UserPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/users/{name}:
    get:
      operationId: getUser
      tags:
      - users
      summary: One user
      parameters:
      - name: name
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/UserName'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The user
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/User'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    put:
      operationId: putUser
      tags:
      - users
      summary: Create a user, or change one
      description: A new user needs both fields. An existing user keeps the fields that you omit.
      parameters:
      - name: name
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/UserName'
      - $ref: '#/components/parameters/scope'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UserChange'
      responses:
        '200':
          description: Changed; whoever was logged in as this user is logged out
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/User'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '201':
          description: Made
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/User'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
    delete:
      operationId: removeUser
      tags:
      - users
      summary: Remove a user; access ends at once
      parameters:
      - name: name
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/UserName'
      - $ref: '#/components/parameters/scope'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '204':
          description: Removed
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/audit:
    get:
      operationId: listAudit
      tags:
      - operations
      summary: What administrators did at this node, and what was refused; the newest first
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuditPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/peers:
    get:
      operationId: listPeers
      tags:
      - peers
      summary: All peers, by node id
      parameters:
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PeerPage'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/peers/{node}:
    get:
      operationId: getPeer
      tags:
      - peers
      summary: One peer
      parameters:
      - name: node
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/NodeId'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The peer
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Peer'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    put:
      operationId: registerPeer
      tags:
      - peers
      summary: Register a peer. One that was removed stays refused until this node has all its writes
      description: There is room for 1,023 peers. One that nobody registered, and that has left the membership, makes room when
        it is needed; when there is none, one more is refused (507).
      parameters:
      - name: node
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/NodeId'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        '200':
          description: The peer
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Peer'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
        '507':
          $ref: '#/components/responses/LimitReached'
    delete:
      operationId: removePeer
      tags:
      - peers
      summary: 'Remove a peer: what it sends is refused until it is registered again'
      description: There is room for another peer at once. The 1,024 that were removed last are remembered, and listed as `removed`.
      parameters:
      - name: node
        in: path
        required: true
        schema:
          $ref: '#/components/schemas/NodeId'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The peer, removed
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Peer'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '404':
          $ref: '#/components/responses/NotFound'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '409':
          $ref: '#/components/responses/Conflict'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/gossip:
    get:
      operationId: getGossip
      tags:
      - gossip
      summary: Settings and statistics
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The current values
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Gossip'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    patch:
      operationId: changeGossip
      tags:
      - gossip
      summary: Change settings, immediately and permanently
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/GossipChange'
          application/merge-patch+json:
            schema:
              $ref: '#/components/schemas/GossipChange'
      responses:
        '200':
          description: The current values
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Gossip'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/gossip/rounds:
    post:
      operationId: runRound
      tags:
      - gossip
      summary: Run one round now, also when paused
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        '200':
          description: The round has started
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Gossip'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/backups:
    get:
      operationId: listBackups
      tags: [operations]
      summary: This node's backups and their schedule
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The backups
          content: {application/json: {schema: {$ref: '#/components/schemas/Backups'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: startBackup
      tags: [operations]
      summary: Start a full backup of this node
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content: {application/json: {schema: {type: object, additionalProperties: false}}}
      responses:
        '202':
          description: The backup has started, and will hold every write acknowledged so far
          content: {application/json: {schema: {$ref: '#/components/schemas/Backup'}}}
          headers:
            Location: {description: Where to poll for the outcome, schema: {type: string}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/BackupConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/backups/restore/confirm:
    post:
      operationId: confirmRestore
      tags: [operations]
      summary: End the warning about this node's latest restore
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content: {application/json: {schema: {type: object, additionalProperties: false}}}
      responses:
        '204':
          description: No warning is left
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/backups/loss/accept:
    post:
      operationId: acceptBackupLoss
      tags: [operations]
      summary: End the warning about backups that are gone from this node's folder
      parameters:
      - {name: confirm, in: query, description: Accepts that the lost backups cannot be restored, schema: {type: boolean}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content: {application/json: {schema: {type: object, additionalProperties: false}}}
      responses:
        '204':
          description: No warning is left
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/RetentionConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/backups/{name}:
    get:
      operationId: getBackup
      tags: [operations]
      summary: A backup's progress or outcome
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: The backup
          content: {application/json: {schema: {$ref: '#/components/schemas/Backup'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sign-on:
    get:
      operationId: signOnStatus
      tags: [operations]
      summary: Whether this node offers single sign-on
      security: []
      responses:
        '200':
          description: Whether a provider is configured
          content: {application/json: {schema: {$ref: '#/components/schemas/SignOnStatus'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sign-on/start:
    post:
      operationId: startSignOn
      tags: [operations]
      summary: Start a sign-on with OpenID Connect
      description: The node keeps nothing, so any node can finish it. 503 means that the provider is down or misconfigured.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SignOnStart'}}}
      responses:
        '200':
          description: Where to send the browser, and what it must keep
          content: {application/json: {schema: {$ref: '#/components/schemas/StartedSignOn'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sign-on/finish:
    post:
      operationId: finishSignOn
      tags: [operations]
      summary: Exchange the provider's code for a token
      description: 403 means that the code or the ID token is invalid, or that the user is in no mapped group.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SignOnFinish'}}}
      responses:
        '200':
          description: A bearer token with the roles and rights of the user's groups
          content: {application/json: {schema: {$ref: '#/components/schemas/SignOnSession'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/drain:
    get:
      operationId: drainProgress
      tags:
      - operations
      summary: Whether this node is safe to stop
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The progress of the drain
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Drain'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    put:
      operationId: startDrain
      tags:
      - operations
      summary: Refuse writes until cancelled or restarted, and hand all data to the peers
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        description: None; an empty object counts as no body.
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        '200':
          description: The progress of the drain
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Drain'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '413':
          $ref: '#/components/responses/TooLarge'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
    delete:
      operationId: cancelDrain
      tags:
      - operations
      summary: Take writes again
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The progress of the drain
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Drain'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/stats:
    get:
      operationId: stats
      tags:
      - operations
      summary: The figures of this node at a glance
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The current values
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Stats'
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/metrics:
    get:
      operationId: metrics
      tags:
      - operations
      summary: All metrics, for Prometheus
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: One scrape
          content:
            text/plain; version=0.0.4:
              schema:
                type: string
          headers:
            Parley-Cursor:
              $ref: '#/components/headers/Parley-Cursor'
            Parley-Served-By:
              $ref: '#/components/headers/Parley-Served-By'
        '400':
          $ref: '#/components/responses/InvalidRequest'
        '401':
          $ref: '#/components/responses/Unauthenticated'
        '403':
          $ref: '#/components/responses/Forbidden'
        '406':
          $ref: '#/components/responses/NotAcceptable'
        '415':
          $ref: '#/components/responses/UnsupportedMediaType'
        '421':
          $ref: '#/components/responses/Misdirected'
        '429':
          $ref: '#/components/responses/TooManyRequests'
        '500':
          $ref: '#/components/responses/Internal'
        '503':
          $ref: '#/components/responses/Unavailable'
  /api/v1/views:
    get:
      operationId: listViews
      tags: [views]
      summary: All views, by name
      description: A view is left out unless it can hold a stream that the caller may read.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The views at this node
          content:
            application/json: {schema: {$ref: '#/components/schemas/ViewList'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}:
    get:
      operationId: getView
      tags: [views]
      summary: One view, with its progress and counts
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The view at this node
          content:
            application/json: {schema: {$ref: '#/components/schemas/View'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putView
      tags: [views]
      summary: Define a view, or try a definition
      description: Needs `parley-admin`, and is audited. A changed view is built again. Once it has statements, only its grace can change.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: dryRun, in: query, description: 'Stores nothing, and responds with what the definition makes of the latest entries', schema: {type: boolean}}
      - {name: from, in: query, description: 'Changes the view only from this period on, which must be later than all closed ones', schema: {type: string, example: 2027-04}}
      - {name: ifAbsent, in: query, description: 'Leaves a view that this node has as it is, and responds with 200. It cannot be combined with `from`', schema: {type: boolean}}
      - {name: limit, in: query, description: 'The entries of a dry run; 20 by default', schema: {type: integer, minimum: 1, maximum: 1000}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ViewDefinition'}}}
      responses:
        '200':
          description: Replaced or unchanged; or the result of a dry run
          content:
            application/json: {schema: {$ref: '#/components/schemas/ViewOrDryRun'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '201':
          description: Created
          content:
            application/json: {schema: {$ref: '#/components/schemas/ViewOrDryRun'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content:
            application/json: {schema: {$ref: '#/components/schemas/ViewOrDryRun'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteView
      tags: [views]
      summary: Delete a view
      description: Needs `parley-admin`, and is audited. No entry is deleted.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204':
          description: Deleted
          headers:
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
            Parley-Unbilled: {description: 'The number of entries and credits that no statement has, or `unknown`. Retention no longer waits for them. Absent if there are none', schema: {type: string}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/views/{view}/deletion:
    get:
      operationId: previewViewDeletion
      tags: [views]
      summary: What deleting a view would lose
      description: Needs `parley-admin`.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The warnings
          content:
            application/json:
              schema:
                type: object
                required: [name, warnings, warningCodes]
                properties:
                  name: {type: string}
                  warnings: {type: array, items: {type: string}}
                  warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/totals:
    get:
      operationId: viewTotals
      tags: [views]
      summary: Totals by window and group
      description: A parameter `field.NAME=value` selects the entries whose field NAME has that value. While the view has not reached the end of this node's log, the response is 503 (`behind`) after up to 5 s.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/eventFrom'
      - $ref: '#/components/parameters/eventTo'
      - $ref: '#/components/parameters/viewKey'
      - $ref: '#/components/parameters/viewSite'
      - $ref: '#/components/parameters/missing'
      - $ref: '#/components/parameters/viewFilter'
      - $ref: '#/components/parameters/words'
      - {name: sort, in: query, description: 'Names of values and formulas, names in `by`, and `start`, separated by commas, each with `-` in front for descending. It ranks all totals, so `limit` gives the top ones. A later page gets 400 if new entries have moved a total across its beginning', schema: {type: string, example: -revenue}}
      - {name: window, in: query, description: 'A calendar unit in the view''s time zone. Default: one total for all time', schema: {type: string, enum: [minute, hour, day, week, month, quarter, year]}}
      - {name: by, in: query, description: '`key`, `stream`, `site` and names of fields, separated by commas', schema: {type: string}}
      - {name: values, in: query, description: 'Names of values and stored formulas, separated by commas. Default: all values', schema: {type: string}}
      - {name: limit, in: query, description: 'The maximum number of totals in a page; 1,000 by default', schema: {type: integer, minimum: 1, maximum: 10000}}
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/partial'
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      - {name: derive, in: query, description: 'Formulas over the totals, such as `rate=round(tips / amount, 4)`. Their results are among `values`', schema: {type: array, maxItems: 16, items: {type: string}}}
      - {name: having, in: query, description: 'A formula over the totals that each must pass, such as `amount > 35`', schema: {type: string}}
      responses:
        '200':
          description: A page, ascending by window and group unless it is sorted; all pages as CSV
          content:
            application/json: {schema: {$ref: '#/components/schemas/TotalsPage'}}
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Omitted:
              description: 'With CSV, what `omitted` and `includesErased` say in JSON. The words `behind`, `expired`, `dead-letters`, `unknown-key`, `may-count-voided` and `includes-erased` follow the counts if they apply, and so does `warnings` if the JSON has any. Absent if there is nothing to say'
              schema: {type: string, example: 'rejected=1, conflicts=0, expired'}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Incomplete'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/entries:
    get:
      operationId: searchView
      tags: [views]
      summary: The counted entries, newest first by event time
      description: A parameter `field.NAME=value` selects the entries whose field NAME has that value. Archived entries are included. While the view has not reached the end of this node's log, the response is 503 (`behind`) after up to 5 s.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/eventFrom'
      - $ref: '#/components/parameters/eventTo'
      - $ref: '#/components/parameters/viewKey'
      - $ref: '#/components/parameters/viewSite'
      - $ref: '#/components/parameters/missing'
      - $ref: '#/components/parameters/viewFilter'
      - $ref: '#/components/parameters/words'
      - {name: order, in: query, schema: {type: string, enum: [desc]}}
      - {name: sort, in: query, description: 'Sorts by a `sum`, `min`, `max` or `avg` value, with `-` in front for descending. Entries without it come last, and equal ones newest first', schema: {type: string}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/partial'
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page; all pages as CSV
          content:
            application/json: {schema: {$ref: '#/components/schemas/ViewEntryPage'}}
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/rejected:
    get:
      operationId: viewRejected
      tags: [views]
      summary: The entries that a view cannot read, and conflicts, newest first
      description: While the view has not reached the end of this node's log, the response is 503 (`behind`) after up to 5 s.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/streams'
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/partial'
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page; all pages as CSV
          content:
            application/json: {schema: {$ref: '#/components/schemas/ViewEntryPage'}}
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/thresholds:
    get:
      operationId: listThresholds
      tags: [views]
      summary: A view's thresholds, by name
      description: Needs the right to read every stream that the view can match.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: key, in: query, description: Only those that apply to this key, schema: {type: string}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json: {schema: {$ref: '#/components/schemas/ThresholdPage'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/thresholds/{threshold}:
    put:
      operationId: putThreshold
      tags: [views]
      summary: Set a threshold
      description: Needs `parley-admin`, and is audited. When a key's total for a period reaches it, the stream `_thresholds.VIEW` gets one notice. No append is refused.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: threshold, in: path, required: true, description: The threshold's name, schema: {type: string, example: allowance}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ThresholdDefinition'}}}
      responses:
        '200':
          description: Replaced or unchanged
          content:
            application/json: {schema: {$ref: '#/components/schemas/Threshold'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '201':
          description: Created
          content:
            application/json: {schema: {$ref: '#/components/schemas/Threshold'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content:
            application/json: {schema: {$ref: '#/components/schemas/Threshold'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteThreshold
      tags: [views]
      summary: Delete a threshold
      description: Needs `parley-admin`, and is audited. Its notices stay.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: threshold, in: path, required: true, description: The threshold's name, schema: {type: string, example: allowance}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Deleted, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/views/{view}/formulas/{formula}:
    put:
      operationId: putFormula
      tags: [views]
      summary: Store a formula over totals
      description: Needs `parley-admin`, and is audited. The view's status lists it, and a query gets it by naming it in `values`.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: formula, in: path, required: true, description: The formula's name, schema: {type: string, example: rate}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/FormulaDefinition'}}}
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Stored, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteFormula
      tags: [views]
      summary: Delete a formula
      description: Needs `parley-admin`, and is audited.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: formula, in: path, required: true, description: The formula's name, schema: {type: string, example: rate}}
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Deleted, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/views/{view}/usage:
    get:
      operationId: getUsage
      tags: [views]
      summary: A key's totals beside its thresholds
      description: Needs the right to read every stream that the view can match. A link with sites gets no items.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: key, in: query, description: 'Required, except with a link', schema: {type: string}}
      - {name: period, in: query, description: The present one by default, schema: {type: string, example: 2027-04}}
      - $ref: '#/components/parameters/acceptsOmissions'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: By key, value and level
          content:
            application/json: {schema: {$ref: '#/components/schemas/ThresholdUsageList'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Incomplete'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/periods:
    get:
      operationId: listPeriods
      tags: [views]
      summary: The periods that have entries or statements, the latest first
      description: Needs the right to read every stream that the view can match. A view without a period gives 400.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: state, in: query, description: Only periods in this state, schema: {type: string, enum: [open, waiting, closed, excluded], description: '`excluded`: it is before the view''s `since`'}}
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content:
            application/json: {schema: {$ref: '#/components/schemas/PeriodPage'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/periods/{period}:
    get:
      operationId: getPeriod
      tags: [views]
      summary: One period, even without entries
      description: Needs the right to read every stream that the view can match.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/period'
      - $ref: '#/components/parameters/acceptsOmissions'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The period at this node
          content:
            application/json: {schema: {$ref: '#/components/schemas/Period'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/periods/{period}/unbilled:
    get:
      operationId: listUnbilled
      tags: [views]
      summary: What the period's next statement would hold
      description: Needs the right to read every stream that the view can match.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/period'
      - $ref: '#/components/parameters/lineBy'
      - $ref: '#/components/parameters/viewSite'
      - $ref: '#/components/parameters/lineMissing'
      - $ref: '#/components/parameters/lineLimit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      - $ref: '#/components/parameters/acceptsOmissions'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page, by key; all pages as CSV
          content:
            application/json: {schema: {$ref: '#/components/schemas/UnbilledPage'}}
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/Incomplete'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/periods/{period}/statements:
    get:
      operationId: listStatements
      tags: [views]
      summary: A period's statements, without their lines
      description: Needs the right to read every stream that the view can match.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/period'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The statements at this node
          content:
            application/json: {schema: {$ref: '#/components/schemas/StatementList'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: closePeriod
      tags: [views]
      summary: Make the period's next statement
      description: Needs `parley-admin`, and is audited. It waits for all nodes to report, and then for the statement to become final. If only rejected, conflicting, erased or lost entries are new, it makes a supplement without lines.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/period'
      - {name: force, in: query, description: Closes although the period has not ended or nodes are missing, schema: {type: boolean}}
      - $ref: '#/components/parameters/acceptsOmissions'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Nothing is new; the period's last statement
          content:
            application/json: {schema: {$ref: '#/components/schemas/Statement'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '201':
          description: The new statement
          content:
            application/json: {schema: {$ref: '#/components/schemas/Statement'}}
          headers:
            Location: {description: The statement with its lines, schema: {type: string}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '202':
          description: The closing takes longer than 20 s and goes on. Repeat the request to wait again
          content:
            application/json: {schema: {$ref: '#/components/schemas/Period'}}
          headers:
            Retry-After: {description: Seconds, schema: {type: integer}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/ClosingConflict'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/periods/{period}/statements/{number}:
    get:
      operationId: getStatement
      tags: [views]
      summary: A statement with its lines
      description: Needs the right to read every stream that the view can match. In CSV, each line that is gone leaves a row with the status `erased`.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/period'
      - $ref: '#/components/parameters/statementNumber'
      - {name: key, in: query, description: Only the line of this key, schema: {type: string}}
      - $ref: '#/components/parameters/lineBy'
      - $ref: '#/components/parameters/viewSite'
      - $ref: '#/components/parameters/lineMissing'
      - $ref: '#/components/parameters/lineLimit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/separator'
      - $ref: '#/components/parameters/raw'
      - {name: ids, in: query, description: 'With CSV, adds the columns statement.id and statement.opened', schema: {type: boolean}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page, by key; all pages as CSV
          content:
            application/json: {schema: {$ref: '#/components/schemas/StatementPage'}}
            text/csv: {schema: {$ref: '#/components/schemas/Csv'}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/periods/{period}/statements/{number}/receipt:
    get:
      operationId: getStatementFile
      tags: [views]
      summary: One key's line with its receipts, which can be verified offline
      description: Needs the right to read every stream that the view can match. It waits for signatures as an entry's receipt does. A key without a line gives 404. A link gets 403 unless it shows all values and fields of the statement.
      parameters:
      - $ref: '#/components/parameters/view'
      - $ref: '#/components/parameters/period'
      - $ref: '#/components/parameters/statementNumber'
      - {name: key, in: query, required: true, schema: {type: string}}
      - {name: corrections, in: query, description: 'With `entries`, adds `correctionReceipts` to a file with credits', schema: {type: boolean}}
      - {name: totalsOnly, in: query, description: 'Gives a totals file, and excludes `entries`. A link that does not show everything always gets one', schema: {type: boolean}}
      - {name: entries, in: query, description: Adds the receipts of the key's entries that still exist. The response is then compressed if Accept-Encoding allows gzip, schema: {type: boolean}}
      - {name: witnesses, in: query, description: The minimum number of witnesses, schema: {type: integer, minimum: 0}}
      - {name: wait, in: query, description: The timeout; more than 25 s counts as 25 s, schema: {type: string, default: PT5S}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The file, as an attachment
          content:
            application/json: {schema: {oneOf: [{$ref: '#/components/schemas/StatementFile'}, {$ref: '#/components/schemas/TotalsFile'}]}}
          headers:
            Content-Disposition: {description: Names the file, schema: {type: string}}
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '410': {$ref: '#/components/responses/Gone'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sinks:
    get:
      operationId: listSinks
      tags: [sinks]
      summary: All sinks, by name
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The sinks that the caller may see
          content: {application/json: {schema: {$ref: '#/components/schemas/SinkList'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sinks/{sink}:
    get:
      operationId: getSink
      tags: [sinks]
      summary: One sink, with its lag and last error
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The sink as this node sees it
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putSink
      tags: [sinks]
      summary: Define a sink
      description: Needs `parley-admin`, and is audited. The node's settings must allow its URL or data source. Its streams, view and table cannot change.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SinkDefinition'}}}
      responses:
        '200':
          description: Replaced or unchanged
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '201':
          description: Created
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteSink
      tags: [sinks]
      summary: Delete a sink with its cursor and parked entries
      description: Needs `parley-admin`, and is audited. Its table stays.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Deleted, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sinks/{sink}/pause:
    post:
      operationId: pauseSink
      tags: [sinks]
      summary: Stop delivering
      description: Needs `parley-admin`, and is audited. Retention still waits for the sink.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Paused
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sinks/{sink}/resume:
    post:
      operationId: resumeSink
      tags: [sinks]
      summary: Deliver again
      description: Needs `parley-admin`, and is audited. It also ends a backoff.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Resumed
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sinks/{sink}/rewind:
    post:
      operationId: rewindSink
      tags: [sinks]
      summary: Deliver from a new start
      description: Needs `parley-admin`, and is audited. A table keeps each entry once.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SinkRewind'}}}
      responses:
        '200':
          description: Rewound
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sinks/{sink}/test:
    post:
      operationId: testSink
      tags: [sinks]
      summary: Send a sample entry from this node
      description: Needs `parley-admin`, and is audited. The sample has the stream `parley.test`, and its row in a table is rolled back. A test can take two minutes.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The result, also of a test that has failed
          content: {application/json: {schema: {$ref: '#/components/schemas/SinkTestResult'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sinks/{sink}/check:
    post:
      operationId: checkSink
      tags: [sinks]
      summary: Compare a sink's table with its view at this node
      description: Needs `parley-admin`, and is audited. It reads all rows, changes nothing without `repair`, and can take nine minutes. A sink without a view gets 400 unless its table is repaired, and a database that cannot be read 503.
      parameters:
      - $ref: '#/components/parameters/sink'
      - {name: repair, in: query, description: 'Rewinds the sink and waits for it first. If the check then passes, the table is no longer unverified. A paused sink gets 409', schema: {type: boolean, default: false}}
      - {name: deleteLost, in: query, description: 'With `repair`, deletes the rows whose entries the log has lost', schema: {type: boolean, default: false}}
      - {name: acceptExpired, in: query, description: 'With `repair`, takes the rows of expired entries as they are, although no check can prove them', schema: {type: boolean, default: false}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The result, also if they differ
          content: {application/json: {schema: {$ref: '#/components/schemas/SinkCheck'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sinks/{sink}/parked:
    get:
      operationId: listSinkParked
      tags: [sinks]
      summary: The entries that the target has refused, and their errors
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/limit'
      - $ref: '#/components/parameters/after'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedPage'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: parkSinkEntry
      tags: [sinks]
      summary: Set aside the entry at which the sink has stopped
      description: Needs `parley-admin`, and is audited. The sending node parks the entry at its next try.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SinkParking'}}}
      responses:
        '200':
          description: Requested
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Sink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sinks/{sink}/parked/replay:
    post:
      operationId: replaySinkParked
      tags: [sinks]
      summary: Deliver parked entries again
      description: Needs `parley-admin`, and is audited.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ParkedSelection'}}}
      responses:
        '200':
          description: Requested
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sinks/{sink}/parked/discard:
    post:
      operationId: discardSinkParked
      tags: [sinks]
      summary: Give up on parked entries
      description: Needs `parley-admin`, and is audited. The entries stay in the log.
      parameters:
      - $ref: '#/components/parameters/sink'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/ParkedSelection'}}}
      responses:
        '200':
          description: Discarded
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/ParkedCount'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SinkConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sites:
    get:
      operationId: listSites
      tags: [sites]
      summary: All sites, by name
      description: Needs the right to read all streams and names.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The sites as this node sees them
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteList'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sites/{site}:
    get:
      operationId: getSite
      tags: [sites]
      summary: One site, with its state, lag and last error
      description: Needs the right to read all streams and names.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The site as this node sees it
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putSite
      tags: [sites]
      summary: Define a site
      description: Needs `parley-admin`, and is audited. A new site gets a `token`, which is shown once and never stored. A request that is repeated under an Idempotency-Key gets none.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SiteDefinition'}}}
      responses:
        '200':
          description: Replaced or unchanged
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '201':
          description: Created
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteSite
      tags: [sites]
      summary: Revoke and delete a site
      description: Needs `parley-admin`, and is audited. Its entries and keys stay.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Deleted, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sites/{site}/token:
    post:
      operationId: issueSiteToken
      tags: [sites]
      summary: Issue a new token, to replace a site or to end its revocation
      description: Needs `parley-admin`, and is audited. The old token and credential end at once. A request that is repeated under an Idempotency-Key gets no token.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The site with its `token`
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sites/{site}/revoke:
    post:
      operationId: revokeSite
      tags: [sites]
      summary: End a site's access
      description: Needs `parley-admin`, and is audited.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Revoked
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sites/{site}/resync:
    post:
      operationId: resyncSite
      tags: [sites]
      summary: Let a forked site send its logs again
      description: Needs `parley-admin`, and is audited. Entries that have arrived before are left out.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The site may send again
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sites/{site}/set-aside:
    post:
      operationId: setAsideSiteEntry
      tags: [sites]
      summary: Let a site's link pass the entry that is refused
      description: Needs `parley-admin`, and is audited. The entry must be the one in the site's `error.entry`. It is never delivered, and counts as lost.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/LinkEntry'}}}
      responses:
        '200':
          description: The link will pass the entry
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/Site'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/sites/{site}/keys:
    get:
      operationId: listSiteKeys
      tags: [sites]
      summary: The keys that sign a site's entries, oldest first
      description: Needs only `parley-auditor`, and works after the site is deleted.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: All keys that the site has had
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteKeyList'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/sites/{site}/policy:
    get:
      operationId: getSitePolicy
      tags: [sites]
      summary: A trust policy for the receipts of a site's originals
      description: Needs only `parley-auditor`, and works after the site is deleted.
      parameters:
      - $ref: '#/components/parameters/site'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A C2SP tlog-policy with all keys of the site and no witnesses
          content: {text/plain: {schema: {type: string}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/views/{view}/policy:
    get:
      operationId: getViewPolicy
      tags: [views]
      summary: A trust policy for a view's statements, with the keys of its sites
      description: Needs the right to read every stream that the view can match. A link gets only the sites that it names, or else those in its keys' lines.
      parameters:
      - $ref: '#/components/parameters/view'
      - {name: quorum, in: query, description: 'The number of witnesses to require, or `none`. By default, they and the writer are a majority of the nodes. Outside witnesses count towards it', schema: {type: string}}
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The cluster's policy, and a line `site NAME KEY` for each key of a site that sends to the view or has done so
          content: {text/plain: {schema: {type: string}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/site-templates:
    get:
      operationId: listSiteTemplates
      tags: [sites]
      summary: All templates, by name
      description: Needs the right to read all streams and names.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The templates
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteTemplateList'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/site-templates/{template}:
    get:
      operationId: getSiteTemplate
      tags: [sites]
      summary: One template
      description: Needs the right to read all streams and names.
      parameters:
      - $ref: '#/components/parameters/template'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The template
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteTemplate'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putSiteTemplate
      tags: [sites]
      summary: Define the rules of many sites
      description: Needs `parley-admin`, and is audited. A change applies to all sites that use the template.
      parameters:
      - $ref: '#/components/parameters/template'
      - $ref: '#/components/parameters/confirm'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/SiteRules'}}}
      responses:
        '200':
          description: Replaced or unchanged
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteTemplate'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '201':
          description: Created
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteTemplate'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteTemplate'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
    delete:
      operationId: deleteSiteTemplate
      tags: [sites]
      summary: Delete a template that no site uses
      description: Needs `parley-admin`, and is audited.
      parameters:
      - $ref: '#/components/parameters/template'
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '202': {description: Still replicating to `Parley-Nodes`, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '204': {description: Deleted, headers: {Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/link:
    get:
      operationId: getLink
      tags: [sites]
      summary: This site's link to its headquarters
      description: Needs the right to read all streams and names. A node without `parley.link.url` responds 404.
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: The link as this node sees it
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteLink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/link/pause:
    post:
      operationId: pauseLink
      tags: [sites]
      summary: Stop sending and receiving
      description: Needs `parley-admin`, and is audited. A node without `parley.link.url` responds 404.
      parameters:
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Paused
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteLink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteLink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/link/resume:
    post:
      operationId: resumeLink
      tags: [sites]
      summary: Send and receive again
      description: Needs `parley-admin`, and is audited. A node without `parley.link.url` responds 404.
      parameters:
      - $ref: '#/components/parameters/nodes'
      - $ref: '#/components/parameters/idempotencyKey'
      - $ref: '#/components/parameters/lane'
      - $ref: '#/components/parameters/prefer'
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: Resumed
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteLink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '202':
          description: Still replicating to `Parley-Nodes`
          content: {application/json: {schema: {$ref: '#/components/schemas/SiteLink'}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
            Parley-Nodes: {$ref: '#/components/headers/Parley-Nodes'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/link/enrol:
    post:
      operationId: linkEnrol
      tags: [sites]
      summary: Exchange a site's token for its credential
      description: Used only by sites. The bodies are the messages `EnrolRequest` and `Rules` of link.proto, which may be compressed by gzip.
      security:
      - site: []
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/vnd.parley.link: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: The site's rules
          content: {application/vnd.parley.link: {schema: {type: string, format: binary}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/link/up:
    post:
      operationId: linkUp
      tags: [sites]
      summary: Take a site's entries and erasures
      description: Used only by sites. The bodies are the messages `UpRequest` and `UpResponse` of link.proto, which may be compressed by gzip.
      security:
      - site: []
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/vnd.parley.link: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: How far headquarters has them
          content: {application/vnd.parley.link: {schema: {type: string, format: binary}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
  /api/v1/link/down:
    post:
      operationId: linkDown
      tags: [sites]
      summary: Wait for entries, registers and erasures for a site
      description: Used only by sites. The bodies are the messages `DownRequest` and `DownResponse` of link.proto, which may be compressed by gzip.
      security:
      - site: []
      parameters:
      - $ref: '#/components/parameters/target'
      - $ref: '#/components/parameters/cursor'
      requestBody:
        required: true
        content: {application/vnd.parley.link: {schema: {type: string, format: binary}}}
      responses:
        '200':
          description: What the site lacks
          content: {application/vnd.parley.link: {schema: {type: string, format: binary}}}
          headers:
            Parley-Cursor: {$ref: '#/components/headers/Parley-Cursor'}
            Parley-Served-By: {$ref: '#/components/headers/Parley-Served-By'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '406': {$ref: '#/components/responses/NotAcceptable'}
        '409': {$ref: '#/components/responses/SiteConflict'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '421': {$ref: '#/components/responses/Misdirected'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/Internal'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '507': {$ref: '#/components/responses/LimitReached'}
components:
  schemas:
    DefinitionConflict:
      type: object
      description: Concurrent changes of one definition or user, of which only one is in effect
      required: [kind, name, kept, lost]
      properties:
        kind: {type: string, description: 'Such as view, sink, site, site-template, threshold or user'}
        name: {type: string}
        view: {type: string, description: The view of a threshold}
        kept: {$ref: '#/components/schemas/DefinitionChange'}
        lost: {type: array, items: {$ref: '#/components/schemas/DefinitionChange'}}
    DefinitionChange:
      type: object
      required: [node, time]
      properties:
        node: {type: string, description: Where it was made}
        time: {$ref: '#/components/schemas/Time'}
        definition: {type: object, description: Without its secrets. Absent for a deletion}
    Status:
      type: object
      required: [node, origin, ready, joined, problems, warnings]
      properties:
        node:
          $ref: '#/components/schemas/NodeId'
        origin:
          type: string
          description: The origin under which this node writes
        release:
          type: string
          description: The version of Parley that this node runs
        platform: {type: string, description: Only for administrators}
        settings: {type: object, additionalProperties: {type: string}, description: Only for administrators. Those that differ from their defaults. A text shows as `set`}
        address:
          type: string
          description: This node's parley.http.advertised, if set
        nodes:
          type: array
          description: This node and the other current members
          items:
            type: object
            required: [node]
            properties:
              node:
                $ref: '#/components/schemas/NodeId'
              address:
                type: string
                description: Where clients reach that node, if it advertises an address
        features:
          type: array
          description: 'What the node offers, which is always all of these. `keys`: Idempotency-Key on every data write; `target`: Parley-Target; `watch-markers`: `synced` and `reset`; `streams`: streams, keys and identities; `groups`: consumer groups; `receipts`: signed heads, tiles and receipts; `retention`: retention, erasure, resets and expiry; `archive`: archive policies; `views`: views, and policies by pattern; `statements`: periods and their statements; `sinks`: delivery to webhooks and tables; `sites`: sites and their links; `reads`: POST /reads; `collections`: sets and maps; `series`: series of checkpoints'
          items:
            type: string
        ready:
          type: boolean
          description: What /health/ready says
        joined:
          type: boolean
          description: Whether it takes writes
        damaged:
          type: integer
          format: int64
          description: Rows of its database that are damaged and not repaired yet
        backup:
          type: object
          properties:
            continuous: {type: boolean}
            upTo: {$ref: '#/components/schemas/Time'}
            ageSeconds: {type: integer, format: int64, description: 'The time since `upTo`, up to which a backup has all writes'}
            checkSeconds: {type: integer, format: int64, description: The time within which the status warns if a file of the continuous backup is damaged now}
            testCopy: {type: boolean, description: Present if the node was restored as a test copy}
        disk:
          type: object
          description: What its database takes on disk. It is measured every 10 seconds, or up to 5 minutes apart if that is slow
          required: [indexBytes]
          properties:
            databaseBytes: {type: integer, format: int64, description: "H2's file with its redo log, or the tables in PostgreSQL. Absent if H2 is not in this machine's files"}
            indexBytes: {type: integer, format: int64, description: 'The part that holds the indexes of views, ids and keys'}
        archive:
          $ref: '#/components/schemas/ArchiveStatus'
        erasures:
          $ref: '#/components/schemas/ErasureProgress'
        conflicts: {type: array, items: {$ref: '#/components/schemas/DefinitionConflict'}, description: 'Only for administrators. The first of the open conflicts of definitions and users. Absent if there are none'}
        problems:
          type: array
          description: Why it is not ready, a sentence each
          items:
            type: string
        warnings:
          type: array
          description: What an administrator should look at although the node is ready, one sentence each. For example, it is alone although other members are configured, or a member speaks another version of the protocol
          items:
            type: string
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    ArchiveStatus:
      type: object
      description: Absent if this node has no archive
      required: [url, state, entries, bytes, pendingErasures, uploadedObjects, uploadedBytes]
      properties:
        url:
          type: string
        state:
          type: string
          enum: [checking, ok, slow, failing, unavailable]
          description: 'failing: it can be read, but archiving fails'
        problem:
          type: string
        failingSince:
          type: string
          format: date-time
        entries:
          type: integer
          format: int64
          description: Archived by the whole cluster
        bytes:
          type: integer
          format: int64
          description: Of their payloads
        pendingErasures:
          type: integer
          format: int64
          description: Erasures that this node has yet to apply to the archive
        uploadedObjects:
          type: integer
          format: int64
          description: By this node, since its start
        uploadedBytes:
          type: integer
          format: int64
          description: Of those objects
    ClusterNode:
      type: object
      required: [node, self, state, lacks, behind, versions]
      properties:
        paused: {type: boolean, description: True if its last report says that its gossip is paused; otherwise absent}
        node:
          $ref: '#/components/schemas/NodeId'
        self:
          type: boolean
          description: Whether it is the node that answers
        state:
          type: string
          enum: [live, silent, gone, removed]
          description: 'silent: a member from which nothing was heard for a while; gone: no member'
        heard:
          type: string
          format: date-time
          description: 'When something was last heard from it; absent: never'
        ready:
          type: boolean
          description: 'Whether the node reports that it is ready. This field and the following ones down to stateDigest are absent until it reports'
        problem:
          type: string
          description: Why it is not ready; the first reason
        release:
          type: string
        started:
          type: string
          format: date-time
        writes:
          type: integer
          format: int64
          description: Recent writes per second
        queued:
          type: integer
          format: int64
          description: Writes that wait there
        damaged:
          type: integer
          format: int64
          description: Rows of its database that are damaged and not repaired yet
        stateDigest:
          $ref: '#/components/schemas/Hash'
        lacks:
          type: integer
          format: int64
          description: How many versions of the answering node this node lacked at its last report. For the answering node itself, how many versions of a live peer it lacks. 0 if it is not live
        behind:
          type: string
          description: The longest time that it had lacked these versions, an ISO 8601 duration
        versions:
          type: array
          description: What it has of each of the origins, in their order
          items:
            type: integer
            format: int64
    Cluster:
      type: object
      required: [node, warnings, nodes, origins, otherOrigins]
      properties:
        node:
          $ref: '#/components/schemas/NodeId'
        warnings:
          type: array
          description: What needs attention although the node that answers is ready, a sentence each; as in /status
          items:
            type: string
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        nodes:
          type: array
          items:
            $ref: '#/components/schemas/ClusterNode'
        origins:
          type: array
          description: The most recently written origins
          items:
            type: object
            required: [origin, node, version]
            properties:
              origin:
                $ref: '#/components/schemas/Origin'
              node:
                $ref: '#/components/schemas/NodeId'
              version:
                type: integer
                format: int64
                description: The version at this node
        otherOrigins:
          type: integer
          description: How many origins are not listed
        usage:
          type: object
          description: What the responding node uses, as of its last check, which runs once a second
          required: [entries, storedBytes, maxStoredBytes, heapBytes, maxHeapBytes]
          properties:
            entries:
              type: integer
              format: int64
              description: Entries in the log
            storedBytes:
              type: integer
              format: int64
              description: What counts against the storage limit
            maxStoredBytes:
              type: integer
              format: int64
              description: The storage limit, `parley.max-bytes`
            heapBytes:
              type: integer
              format: int64
              description: The heap that the server's JVM uses
            maxHeapBytes:
              type: integer
              format: int64
              description: The limit of that heap
    VerificationProgress:
      type: object
      required: [running, read, entries]
      properties:
        running:
          type: boolean
          description: Whether a verification runs
        read:
          type: integer
          format: int64
          description: Entries that it has read; 0 if none runs
        entries:
          type: integer
          format: int64
          description: Entries that this node has now
    StateIncrement:
      type: object
      required: [size, newBytes]
      properties:
        size:
          type: integer
          format: int64
          description: Bytes of the state
        newBytes:
          type: integer
          format: int64
          description: Bytes of the distinct chunks that the previous state lacks
        since:
          type: string
          description: The complete checkpoint that has the previous state; absent if none is kept
    ConsumerLag:
      type: object
      required: [entries, age]
      properties:
        entries:
          type: integer
          format: int64
          description: Entries after the cursor
        age:
          type: string
          description: How long ago the first of them was written, an ISO 8601 duration
        estimated: {type: boolean, description: 'True if both figures include an estimate for archived entries. The archive is not read, so they are taken to be evenly spread, or with `key` counted as one'}
        lost: {$ref: '#/components/schemas/LostWrites'}
    LostWrites:
      type: object
      description: The cursor has passed writes that no node has any more, as after a restore. It stays valid. This appears a few seconds after the cursor's first use, once every peer has responded
      required: [writes, next]
      properties:
        writes: {type: integer, format: int64, description: How many there are of all kinds and streams}
        next: {type: string, description: 'The same position without them, which ends these reports'}
    History:
      type: object
      required: [step, time, writes, answerMedian, answerP99, commitMedian, commitP99, convergenceMedian, convergenceP99, sent, sentBytes, received, receivedBytes, refused, refusedByReason]
      properties:
        step:
          type: string
          description: What one value covers, an ISO 8601 duration
        time:
          type: array
          description: The end of each step
          items:
            type: string
            format: date-time
        next:
          type: string
          description: 'Pass it as after; absent: there is nothing new yet'
        writes:
          type: array
          description: Local writes per second. Writes to the same name in one batch count once.
          items:
            type: number
            nullable: true
        answerMedian:
          type: array
          description: From the arrival of a write to its answer, ms
          items:
            type: number
            nullable: true
        answerP99:
          type: array
          description: The same, 99th percentile
          items:
            type: number
            nullable: true
        commitMedian:
          type: array
          description: One transaction, ms
          items:
            type: number
            nullable: true
        commitP99:
          type: array
          description: The same, 99th percentile
          items:
            type: number
            nullable: true
        convergenceMedian:
          type: array
          description: 'From an entry''s timestamp at another node to its commit here, ms'
          items:
            type: number
            nullable: true
        convergenceP99:
          type: array
          description: The same, 99th percentile
          items:
            type: number
            nullable: true
        sent:
          type: array
          description: Messages sent per second
          items:
            type: number
            nullable: true
        sentBytes:
          type: array
          description: Their bytes
          items:
            type: number
            nullable: true
        received:
          type: array
          description: Messages received per second
          items:
            type: number
            nullable: true
        receivedBytes:
          type: array
          description: Their bytes
          items:
            type: number
            nullable: true
        refused:
          type: array
          description: Messages refused or dropped per second
          items:
            type: number
            nullable: true
        refusedByReason:
          type: array
          description: The same by reason; only reasons that occurred in the step
          items:
            type: object
            additionalProperties:
              type: number
    Event:
      type: object
      required: [time, kind, severity, node, text]
      properties:
        time:
          type: string
          format: date-time
          description: When this node noticed it
        kind:
          type: string
          enum: [started, stopped, ready, not-ready, joined, left, silent, back, removed, clock-wrong, clock-right, fork, incompatible, incarnation]
        severity:
          type: string
          enum: [info, warning, error]
        node:
          $ref: '#/components/schemas/NodeId'
        text:
          type: string
          description: A sentence for people
    EventPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/Event'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    UserName:
      type: string
      pattern: '^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$'
    Role:
      type: string
      enum:
      - parley-monitor
      - parley-auditor
      - parley-reader
      - parley-writer
      - parley-corrector
      - parley-admin
    UserScope:
      type: string
      description: Whether a user exists on one node or on all
      enum: [node, cluster]
    TokenRequest:
      type: object
      description: An API token needs `name` and `roles`, and has the caller's rights by default. A link needs `views`, and `keys` or `sites`
      additionalProperties: false
      properties:
        name: {$ref: '#/components/schemas/UserName'}
        roles: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Role'}}
        rights: {$ref: '#/components/schemas/Rights'}
        views: {type: array, minItems: 1, items: {type: string}}
        keys: {type: array, minItems: 1, items: {type: string}, description: The customers' keys in those views}
        sites: {type: array, minItems: 1, items: {type: string}, description: 'With `keys`, an entry must match both'}
        shows: {$ref: '#/components/schemas/Disclosure'}
        values: {type: array, minItems: 1, items: {type: string}, description: 'The values that a link shows, with at least one of each view. By default, the first of each view'}
        fields: {type: array, items: {type: string}, description: 'The fields that a link shows. By default, none'}
        sellerName: {type: string, description: 'Your name on the link''s page, in place of `parley.issuer-name`'}
        customerName: {type: string, description: The customer's name on the link's page. No node stores it}
        expiresIn: {type: string, example: 1h, description: 'By default 90d for an API token and 1h for a link, and at most 3650d and 90d'}
    Disclosure:
      type: string
      description: What a link shows, by default `totals`. `everything` takes no `values` or `fields`, and shows all that the views have now, payloads, and formulas with any prices of other customers. With `fields`, entries have an empty payload and no identity, `q` gives 403, and a statement's file is a totals file. With `totals`, entries and filters by a value give 403 too
      enum: [totals, fields, everything]

    IssuedToken:
      type: object
      required: [id, token, expires]
      properties:
        id: {type: string, description: Names the token in a revocation. It is no secret}
        token: {type: string, description: The bearer token}
        url: {type: string, description: The customer's page. It is under `parley.http.public-url` if that is set. Only a link has it}
        warnings: {type: array, items: {type: string}, description: Which of a link's keys and sites match no entry}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        expires: {$ref: '#/components/schemas/Time'}
    RevokedTokens: {type: object, required: [revoked], properties: {revoked: {type: integer, description: How many items have left the list}}}
    TokenList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [id, kind, roles, issuer, node, issued, expires]
            properties:
              id: {type: string}
              kind: {type: string, enum: [api, links], description: '`links` stands for the links that a user has issued at one node, and has no name'}
              name: {type: string}
              roles: {type: array, items: {$ref: '#/components/schemas/Role'}}
              rights: {$ref: '#/components/schemas/Rights'}
              issuer: {type: string, description: The caller who asked for it}
              issuerAlias: {type: string, description: 'The readable name of the person from whose single sign-on it stems. People may be able to choose it'}
              node: {type: string, description: The node that issued it}
              issued: {$ref: '#/components/schemas/Time'}
              expires: {$ref: '#/components/schemas/Time'}
              problem: {type: string, description: Why it does not work at this node}
    User:
      type: object
      required: [name, roles]
      properties:
        needsPassword:
          type: boolean
          description: Present if the user cannot log in after an import, a restore or a conflict, until a `PUT` sets the user again
        warning: {type: string, description: 'After a change that lets the user read more streams, says that its cursors have skipped their entries'}
        warningCode: {type: string, description: The stable code of the warning}
        scope:
          $ref: '#/components/schemas/UserScope'
        name:
          $ref: '#/components/schemas/UserName'
        roles:
          type: array
          items:
            $ref: '#/components/schemas/Role'
        rights:
          $ref: '#/components/schemas/Rights'
    Rights:
      type: object
      description: Restricts what the roles allow. An omitted list allows nothing
      additionalProperties: false
      properties:
        readStreams:
          type: array
          description: Stream patterns; `**` for all
          maxItems: 64
          items:
            type: string
        appendStreams:
          type: array
          description: As `readStreams`
          maxItems: 64
          items:
            type: string
        readNames:
          type: array
          description: Prefixes of counters, maxima, registers, sets and maps; `*` alone for all
          maxItems: 64
          items:
            type: string
        writeNames:
          type: array
          description: As `readNames`
          maxItems: 64
          items:
            type: string
    UserPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/User'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    AuditEvent:
      type: object
      required: [time, from, method, path, status, times]
      properties:
        time:
          type: string
          format: date-time
        caller:
          type: string
          description: 'Absent: nobody knows'
        from:
          type: string
          description: The address; behind a trusted proxy it is the forwarded address
        method:
          type: string
        path:
          type: string
        status:
          type: integer
          description: The HTTP status of the answer
        times:
          type: integer
          format: int64
          description: How many refusals like it came within a second
    AuditPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/AuditEvent'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    UserChange:
      type: object
      additionalProperties: false
      properties:
        password:
          type: string
          format: password
          writeOnly: true
          minLength: 12
          maxLength: 256
        roles:
          type: array
          items:
            $ref: '#/components/schemas/Role'
        rights:
          description: 'Absent: unchanged; null: unrestricted. Not with `parley-admin`'
          type: object
          nullable: true
          allOf:
          - $ref: '#/components/schemas/Rights'
    NodeId:
      type: string
      description: A node id
      pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$
    Origin:
      type: string
      description: A node and the incarnation of its database
      pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,63}~[0-9a-f]{16}$
      example: n1~00c0ffee00c0ffee
    Time:
      type: string
      description: RFC 3339, UTC, with microseconds
      format: date-time
      example: '2026-01-31T12:00:00.123456Z'
    Hash:
      type: string
      description: SHA-256, lower-case hex
      pattern: ^[0-9a-f]{64}$
    Exact:
      type: string
      description: A whole number as a string, so that no client rounds it
      pattern: ^-?[0-9]+$
    LoadList:
      type: object
      required: [items, options]
      properties:
        items:
          type: array
          items:
            type: object
            properties:
              load: {type: string, description: The name by which it can be undone}
              file: {type: string}
              time: {type: string, format: date-time}
              entries: {type: integer, format: int64}
              replaced: {type: integer, format: int64}
              state: {type: string, enum: [finished, interrupted, undone]}
              supersededBy: {type: string, description: The source of the file that has taken its place}
        options: {type: object, additionalProperties: true, description: 'The options of the latest upload, without those that concern only one file, such as `replace`'}
        columns: {$ref: '#/components/schemas/StreamColumns'}
    StreamColumns:
      type: object
      description: Options of a load that a stream remembers. An empty name says that there is no such column, and an absent one that nobody has said
      properties:
        idField: {type: string, description: 'The columns that identify a row, joined by commas'}
        rowIds: {type: boolean}
        keyField: {type: string, description: The column that names the customer}
        missingKey: {type: string}
        plainKeys: {type: boolean}
        leaveOut: {type: array, items: {type: string}, description: 'A request adds to these, or replaces them if one of its names is empty'}
    LoadReport:
      type: object
      required: [format, rows, problems, warnings]
      properties:
        format: {type: string, description: 'One of csv, xlsx, json, cloudevents and text. It is empty if the file could not be opened'}
        rows: {type: integer, format: int64, description: The rows that were read}
        new: {type: integer, format: int64, description: Rows that are appended}
        known: {type: integer, format: int64, description: Rows that the stream has}
        changed: {type: integer, format: int64, description: Rows whose id the stream has with other content}
        repeated: {type: integer, format: int64, description: Rows with the id and content of an earlier row}
        erased: {type: integer, format: int64, description: Rows that are left out because their entry was erased}
        voided: {type: integer, format: int64, description: Rows that are left out because their entry was voided}
        superseded: {type: integer, format: int64, description: 'Entries of an earlier load that the option `supersede`, `reload` or `missing` voids'}
        missing: {type: integer, format: int64, description: Rows of the stream's files that this file lacks in the time that it covers}
        missingRows:
          type: array
          description: Up to five of them
          items:
            type: object
            properties:
              file: {type: string}
              json: {type: string, description: The payload}
        totals: {$ref: '#/components/schemas/LoadTotals'}
        alike: {type: array, items: {type: string}, description: 'The streams whose files have most nearly the columns of this one, among those that the caller may read and load into'}
        proposedIds: {type: object, additionalProperties: true, description: The options `idField` and `rowIds` and `replace` that a dry run proposes for exports that overlap}
        compared: {type: boolean, description: False if the rows could not be compared with all of the stream}
        source: {type: string}
        load: {type: string, description: The name by which it can be undone}
        entries:
          type: array
          description: The first entries of a dry run
          items:
            type: object
            properties:
              line: {type: integer, format: int64}
              id: {type: string}
              key: {type: string}
              json: {type: string, description: The payload as it is written}
              text: {type: string}
        columns:
          type: array
          description: Only a dry run has them
          items:
            type: object
            properties:
              name: {type: string}
              kind: {type: string, enum: [number, date, time, text, boolean, object, array, mixed, empty]}
              empty: {type: integer, format: int64, description: The rows without a value}
              example: {type: string}
        problems:
          type: array
          items: {$ref: '#/components/schemas/LoadProblem'}
        warnings:
          type: array
          items: {$ref: '#/components/schemas/LoadProblem'}
    LoadTotals:
      type: array
      description: The sums of the whole stream for up to three columns, best first. A choice has the best one, and each in which the choices differ. Absent if they are not known
      items:
        type: object
        properties:
          column: {type: string}
          before: {type: string, description: An exact decimal}
          after: {type: string, description: An exact decimal}
          unit: {type: string, enum: [seconds], description: Present for a duration}
          unread: {type: integer, description: How many cells with another text the sum after the load leaves out. Absent if there are none}
    LoadProblem:
      type: object
      required: [message, choices]
      properties:
        message: {type: string}
        line: {type: integer, format: int64}
        column: {type: string}
        count: {type: integer, format: int64, description: How often it occurs}
        code: {type: string, description: 'A stable name, such as `overlap-unclear` or `rows-missing`'}
        text: {type: string, description: The message without any option of the command}
        option: {type: string, description: The option that settles it}
        rows:
          type: array
          description: The first rows that a question is about
          items:
            type: object
            properties:
              line: {type: integer, format: int64}
              file: {type: object, additionalProperties: {type: string}, description: The row's values in the file}
              stored: {type: object, additionalProperties: {type: string}, description: Its values in the stream}
        choices:
          type: array
          items:
            type: object
            properties:
              label: {type: string}
              options: {type: object, additionalProperties: true, description: The options to set. A list is added to the present one}
              totals: {$ref: '#/components/schemas/LoadTotals'}
    UndoneLoad:
      type: object
      properties:
        load: {type: string}
        file: {type: string}
        voided: {type: integer, format: int64, description: Entries that are voided now}
        removed: {type: integer, format: int64, description: Entries that were erased or voided before}
        replaced: {type: integer, format: int64, description: 'Entries that the load has replaced, which stay so'}
        overlapping: {type: array, items: {type: string}, description: Later files that may have some of the voided rows too. Loading them again brings those rows back}
        reused: {type: integer, format: int64, description: 'Rows that used the id of an old entry. Where both have the same time, a view voids both'}
        superseded: {type: array, items: {type: string}, description: 'Files that the load had superseded. To bring one back, load it with this load as `supersede`'}
        undoneBefore: {type: boolean}
        kept: {type: integer, format: int64, description: Entries that still count because another current file has their rows}
        keptBy: {type: array, items: {type: string}, description: The files that have those rows}
    Problem:
      type: object
      properties:
        type:
          type: string
          description: Never changes; `urn:parley:problem:` and a name
          format: uri
        title:
          type: string
        status:
          type: integer
          format: int32
        detail:
          type: string
          description: Names the offending value and what would have been right
        instance:
          type: string
          description: The path of the request
        omission: {type: string, description: 'With `incomplete`: what the result would leave out, in sentences for people'}
        loss: {type: string, description: 'With `confirmation-required`: what would be lost, in sentences for people'}
        warnings: {type: array, items: {type: string}, description: 'With `confirmation-required` for an erasure: each loss'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        searching: {type: boolean, description: 'With `behind`: the node continues its search for an erased key when the request is repeated'}
        entries: {type: integer, format: int64, description: 'With `confirmation-required`: the entries that would be dropped'}
        bytes: {type: integer, format: int64, description: 'With `confirmation-required`: the size of their payloads'}
        exact: {type: boolean, description: 'With `confirmation-required`: false if the numbers are lower bounds'}
        archived: {type: integer, format: int64, description: 'With `confirmation-required`: at most this many archived entries would be dropped'}
        patterns: {type: array, items: {type: string}, description: 'With `confirmation-required` for a new pattern: those whose higher limits it would override with inherited ones'}
        streams: {type: array, items: {type: string}, description: 'With `confirmation-required` for a pattern: the first 20 streams that would lose entries'}
        entry: {$ref: '#/components/schemas/Entry'}
        firstSequence: {type: integer, format: int64, description: 'With `expired`, below the cut: the first entry that this node has of the log'}
        name: {type: string, description: 'With `backup-running`: that backup'}
        missing: {type: array, items: {type: string}, description: 'With `period-waiting`: the nodes; `*` for nodes that this one has never met'}
        position: {type: integer, format: int64, description: 'From an import: the offset in the file'}
        first: {type: string, description: 'With `cursor-expired` and `cursor-forked`: the cursor to continue with'}
        report: {$ref: '#/components/schemas/LoadReport'}
      required:
      - type
      - title
      - status
      - detail
      - instance
      description: RFC 9457
    Index:
      type: object
      properties:
        name:
          type: string
        node:
          $ref: '#/components/schemas/NodeId'
        caller:
          type: object
          description: Who has made this call
          required: [name, roles]
          properties:
            name:
              type: string
            alias:
              type: string
              description: The readable name of a user of single sign-on, who may be able to choose it
            roles:
              type: array
              items:
                $ref: '#/components/schemas/Role'
            rights:
              $ref: '#/components/schemas/Rights'
            scope:
              type: object
              description: What the caller's link opens. An empty list of keys or sites stands for all
              required: [views, keys, sites, expires]
              properties:
                views: {type: array, items: {type: string}}
                keys: {type: array, items: {type: string}}
                sites: {type: array, items: {type: string}}
                shows: {$ref: '#/components/schemas/Disclosure'}
                customerName: {type: string}
                expires: {type: string, format: date-time}
        issuer:
          type: string
          description: The link's `sellerName`, or else the setting `parley.issuer-name` if it is set
        playground:
          type: array
          description: All nodes of a cluster for learning, else none
          items:
            type: string
            format: uri
        paths:
          type: object
          additionalProperties:
            type: string
            format: uri
        openapi:
          type: string
          format: uri
      required:
      - name
      - node
      - caller
      - playground
      - paths
      - openapi
    CorrectionRequest:
      type: object
      description: Names an event by `id` (and `source`), by `source` and `sourceSequence`, or by `origin` and `sequence`. With `json`, `text` or `base64` it replaces the event, and with the `op` void it voids it
      additionalProperties: false
      required: [reason]
      properties:
        op:
          type: string
          enum: [replace, void]
          description: What the request means. It gets 400 if `replace` has no payload, or `void` has one. A void needs it
        id: {$ref: '#/components/schemas/EntryText'}
        source: {$ref: '#/components/schemas/EntryText'}
        sourceSequence: {type: integer, format: int64, minimum: 1}
        site:
          type: string
          nullable: true
          description: The site at which the event was appended, or null for this cluster. By default, the sites' events are searched if this cluster has no such event
        origin: {$ref: '#/components/schemas/Origin'}
        sequence: {type: integer, format: int64, minimum: 0, description: Of the event's entry or of one of its corrections}
        reason: {$ref: '#/components/schemas/EntryText'}
        key:
          type: string
          nullable: true
          description: The replacement's key, or null for none. By default, it follows the customer column that the stream remembers, or else stays. It is required if another member that had the key changes
        json: {description: Is stored with the bytes that the request has}
        text: {type: string}
        base64: {type: string, format: byte}
        mediaType: {type: string, description: 'For `json` and `text`, the default is the media type of the event'}
    CorrectionResult:
      oneOf:
      - $ref: '#/components/schemas/CorrectionOutcome'
      - type: object
        required: [items]
        properties:
          items:
            type: array
            items: {$ref: '#/components/schemas/CorrectionOutcome'}
    CorrectionOutcome:
      type: object
      description: '`origin`, `sequence` and `timestamp` are those of the entry that is current now. A dry run leaves them out if it would write that entry'
      required: [outcome, stream]
      properties:
        outcome:
          type: string
          description: Only a dry run has the last two
          enum: [replaced, voided, unchanged, unknown, refused]
        was:
          type: string
          description: The state of the event before
          enum: [original, replaced, voided, erased, expired]
        reason: {type: string, description: 'Of the correction that was current before, if the caller may read the stream'}
        versions:
          type: array
          description: The last 20 versions of a replaced event, oldest first. Only the dry run of a replacement has them, and only if the caller may read the stream
          items:
            type: object
            properties:
              reason: {type: string, description: The event's own entry has none}
              same: {type: boolean, description: Whether it has the key and the payload of the request}
        origin: {$ref: '#/components/schemas/Origin'}
        sequence: {type: integer, format: int64}
        timestamp: {$ref: '#/components/schemas/Time'}
        stream: {$ref: '#/components/schemas/StreamName'}
        corrects:
          type: object
          description: The event's own entry
          properties:
            origin: {type: string}
            sequence: {type: integer, format: int64}
        replaces:
          type: object
          description: The entry that was current before
          properties:
            origin: {type: string}
            sequence: {type: integer, format: int64}
        detail: {type: string, description: Why it is refused}
        warning: {type: string, description: 'At a site, that headquarters may have a later version. In a dry run for an event that is gone, why a view would not count the payload if it were appended again'}
        warningCode: {type: string, description: The stable code of the warning}
    AppendResult:
      oneOf:
      - $ref: '#/components/schemas/Appended'
      - $ref: '#/components/schemas/AppendedLines'
    Appended:
      type: object
      properties:
        origin:
          $ref: '#/components/schemas/Origin'
        sequence:
          type: integer
          format: int64
        timestamp:
          $ref: '#/components/schemas/Time'
        stream:
          $ref: '#/components/schemas/StreamName'
        duplicate:
          type: boolean
          description: Whether this entry existed already
        erased: {type: boolean, description: 'True if that entry was erased, so that the event counts nowhere; otherwise absent'}
        warning:
          type: string
          description: Says that `ce-` headers were not stored
        warningCode: {type: string, description: The stable code of the warning}
      required:
      - origin
      - sequence
      - timestamp
    AppendedLines:
      type: object
      properties:
        origin:
          $ref: '#/components/schemas/Origin'
        first:
          type: integer
          format: int64
          description: Sequence of the first new line
        last:
          type: integer
          format: int64
          description: Sequence of the last new line
        count:
          type: integer
          format: int64
        stream:
          $ref: '#/components/schemas/StreamName'
        duplicate:
          type: boolean
          description: Whether all lines were known. Then `first` and `last` name the first line's entry
        duplicates:
          type: integer
          format: int64
          description: Known lines, which `count` leaves out
        erased: {type: integer, format: int64, description: Those of the duplicates whose first entry was erased; absent if there are none}
        warning:
          type: string
          description: Says that `ce-` headers were not stored
        warningCode: {type: string, description: The stable code of the warning}
      required:
      - origin
      - first
      - last
      - count
    Entry:
      type: object
      description: With `erased`, `expired` or `lost` (no node has the body), it has neither payload nor attributes
      properties:
        origin:
          $ref: '#/components/schemas/Origin'
        sequence:
          type: integer
          format: int64
        timestamp:
          $ref: '#/components/schemas/Time'
        mediaType:
          type: string
        size:
          type: integer
          format: int64
          description: Bytes
        json:
          description: The payload, if it is JSON by its media type and in fact
        text:
          type: string
          description: Else the payload, if it is text by its media type and in fact
        base64:
          type: string
          description: Else the payload
          format: byte
        correction:
          type: object
          description: Only in a correction. It is empty once the body is gone. In a view's results, the payload is the replacement
          properties:
            reason: {type: string}
            by: {type: string}
            time: {$ref: '#/components/schemas/Time'}
            void: {type: boolean}
            corrects:
              type: object
              description: The event's own entry, in the cluster that has written the correction
              properties:
                origin: {type: string}
                sequence: {type: integer, format: int64}
        stream:
          $ref: '#/components/schemas/StreamName'
        key:
          $ref: '#/components/schemas/EntryText'
        writer:
          $ref: '#/components/schemas/EntryText'
        id:
          $ref: '#/components/schemas/EntryText'
        source:
          $ref: '#/components/schemas/EntryText'
        sourceSequence:
          type: integer
          format: int64
          description: Its number at `source`
        copyOf:
          type: string
          description: Names the original, if the entry was written again after a fork or by restamping
        from: {$ref: '#/components/schemas/EntryOriginal'}
        conflict:
          type: boolean
          description: In the feed, if another entry has this identity and other content
        changes:
          type: array
          description: With `changes=true`, what this entry changes for each key. An entry without this field is a new event
          items:
            type: object
            properties:
              before: {type: object, additionalProperties: true, description: 'The value that this consumer has had last, in the form of an entry. It has a `ref` if it came as a new event'}
              after: {type: object, additionalProperties: true, description: 'The value that counts now, in the form of an entry'}
        incomplete: {type: boolean, description: 'True if `changes` lacks a value before, because that is gone'}
        erased: {$ref: '#/components/schemas/Absence'}
        expired: {$ref: '#/components/schemas/Absence'}
        lost: {$ref: '#/components/schemas/Absence'}
      required:
      - origin
      - sequence
      - timestamp
      - mediaType
      - size
    Absence:
      type: object
      description: When an entry lost its body and, for an erasure, why
      required: [time]
      properties:
        time: {$ref: '#/components/schemas/Time'}
        reason: {$ref: '#/components/schemas/ErasureReason'}
    EntryText:
      type: string
      description: Unicode without control characters
      minLength: 1
      maxLength: 512
    StreamName:
      type: string
      maxLength: 128
      pattern: ^[A-Za-z0-9_-]+([.][A-Za-z0-9_-]+)*$
      example: orders.berlin
    StreamSummary:
      type: object
      description: The totals count only entries with a body. Without any, the times are absent
      required: [name, entries, bytes]
      properties:
        name:
          $ref: '#/components/schemas/StreamName'
        entries:
          type: integer
          format: int64
        bytes:
          type: integer
          format: int64
          description: Of the payloads
        firstWrite:
          $ref: '#/components/schemas/Time'
        lastWrite:
          $ref: '#/components/schemas/Time'
        retention: {$ref: '#/components/schemas/RetentionLimits'}
        hardLimit: {$ref: '#/components/schemas/RetentionLimits'}
        archive: {$ref: '#/components/schemas/RetentionLimits'}
        archived: {$ref: '#/components/schemas/ArchivedTotals'}
        erasable: {type: boolean}
        correctable: {type: boolean, description: False if it or a pattern forbids corrections; otherwise absent}
        heldBy: {type: array, items: {$ref: '#/components/schemas/RetentionHold'}}
        policyFrom: {type: string, description: The pattern whose policy applies; absent if the stream has its own, example: audit.*}
        policyConflict: {type: boolean, description: True if no limits apply because a policy was deleted while another node changed a wider one; otherwise absent}
        lockedBy: {type: string, description: The pattern that forbids erasure}
        inherit: {type: boolean, description: False if the stream is exempt from the limits of all patterns; otherwise absent}
        warnings: {type: array, items: {type: string}, description: 'Says that the totals may count archived entries twice (`stream-totals-too-high`)'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    ArchivedTotals:
      type: object
      description: The part of a stream's totals that is in the archive; absent if there is none
      required: [entries, bytes]
      properties:
        entries: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
    RetentionLimits:
      type: object
      description: The oldest entries expire, or move to the archive, when any limit is exceeded
      properties:
        age: {type: string, description: A duration, example: P30D}
        entries: {type: integer, format: int64}
        bytes: {type: integer, format: int64, description: Of the payloads}
    RetentionLimitsChange:
      type: object
      nullable: true
      additionalProperties: false
      properties:
        age: {type: string, nullable: true, description: A duration, example: P30D}
        entries: {type: integer, format: int64, minimum: 1, nullable: true}
        bytes: {type: integer, format: int64, minimum: 1, nullable: true}
    StreamChange:
      type: object
      description: A merge patch, in which null removes a limit. `retention` keeps what a peer, a group, a kept state, a statement or a site still needs; `hardLimit` does not, and needs a confirmation if the stream is billed, delivered or linked. `archive` is how much stays local
      additionalProperties: false
      properties:
        retention: {$ref: '#/components/schemas/RetentionLimitsChange'}
        hardLimit: {$ref: '#/components/schemas/RetentionLimitsChange'}
        archive: {$ref: '#/components/schemas/RetentionLimitsChange'}
        erasable: {type: boolean, description: False is permanent}
        correctable: {type: boolean, description: False forbids corrections. True is refused while a wider pattern forbids them}
        requireOp: {type: boolean, nullable: true, deprecated: true, description: 'Has no effect, because every void needs `op`'}
        inherit: {type: boolean, description: 'True drops the own limits, so that a pattern applies. False keeps the present limits, whatever the patterns say'}
    RetentionHold:
      type: object
      description: Something that keeps entries beyond their retention. `since` is the timestamp of the entry at which retention has stopped
      required: [kind, since]
      properties:
        stream: {$ref: '#/components/schemas/StreamName'}
        kind: {type: string, enum: [peer, group, state, parked, stream, identity, statement, site], description: With `stream` and `identity` only headers stay}
        name: {type: string, description: 'The peer, group, view, site or other stream; `*` for nodes that this one has never met. Absent if the caller may not read it'}
        since: {$ref: '#/components/schemas/Time'}
    RetentionStatus:
      type: object
      required: [heldBy, logs, pendingErasures, missingBodies, reconciling, wipePending]
      properties:
        heldBy: {type: array, items: {$ref: '#/components/schemas/RetentionHold'}}
        logs: {type: array, items: {$ref: '#/components/schemas/LogStart'}}
        pendingErasures: {type: integer, format: int64, description: Erasures that this node has not finished}
        missingBodies: {type: integer, format: int64, description: Bodies that this node is fetching from its peers}
        reconciling: {type: boolean, description: Whether this node is checking for deletions that it missed}
        wipePending: {type: boolean, description: Whether erased bytes may still be in this node's files}
    LogStart:
      type: object
      required: [origin, firstSequence]
      properties:
        origin: {$ref: '#/components/schemas/Origin'}
        firstSequence: {type: integer, format: int64}
    ErasureProgress:
      type: object
      description: Whether the erasures are finished at every registered node and in the archive. It includes every erasure that this node has acknowledged
      required: [finished, unfinished, overdue, heldBy]
      properties:
        finished: {type: boolean}
        unfinished: {type: integer, format: int64, description: The oldest unfinished erasure and all later ones}
        since: {$ref: '#/components/schemas/Time'}
        overdue: {type: boolean, description: Whether the oldest is older than parley.erasure.deadline}
        heldBy: {type: array, items: {$ref: '#/components/schemas/ErasureHold'}}
        backupsUntil: {type: string, format: date-time, description: When this node's schedule deletes the last backup from before an erasure}
        otherBackups: {type: array, items: {type: string}, description: 'Sentences about the backups in this node''s folder that no schedule deletes, such as those of a former disk. They keep erased bodies'}
        incomplete:
          type: array
          description: 'Present if erasures could not search everywhere, so that data may remain although `finished` is true. Beyond 100, the first has the code `erasure-incomplete` and stands for all earlier ones'
          items:
            type: object
            required: [time, warning, warningCode]
            properties:
              time: {$ref: '#/components/schemas/Time'}
              warning: {type: string}
              warningCode: {type: string}
        sites: {$ref: '#/components/schemas/SiteConfirmations'}
        linked: {type: boolean, description: 'Only in the status of a site. `finished` says nothing about the copies at headquarters'}
    ErasureHold:
      type: object
      required: [node, kind, detail]
      properties:
        node: {$ref: '#/components/schemas/NodeId'}
        kind: {type: string, description: '`unreachable`, `unreported`, `replication`, `entries`, `repeats`, `versions`, `rows`, `thresholds`, `groups`, `views`, `keys`, `states`, `responses`, `files`, `postgresql`, `archive`, `archive-failure`, `sinks`, `copies` or `backup`. Later releases may add others'}
        detail: {type: string, description: A sentence for an administrator}
    ErasureReason:
      type: string
      description: Readers see it, and it cannot be erased
      minLength: 1
      maxLength: 500
    KeyErasure:
      type: object
      description: Without `stream`, it applies to all streams that allow erasure
      required: [key, reason]
      additionalProperties: false
      properties:
        key: {$ref: '#/components/schemas/EntryText'}
        reason: {$ref: '#/components/schemas/ErasureReason'}
        stream: {$ref: '#/components/schemas/StreamName'}
        mentions: {type: boolean, description: 'Without it, a confirmed erasure takes the statement lines and the entries of others that have the key as a value. `true` also takes those that have it within a longer text, and needs no confirmation for the lines of the key itself. `false` leaves them all, and needs `partial=true` if there are any'}
    ErasureResult:
      type: object
      required: [time, reason, entries, more, skippedStreams]
      properties:
        time: {$ref: '#/components/schemas/Time'}
        reason: {$ref: '#/components/schemas/ErasureReason'}
        entries: {type: integer, format: int64, description: The entries that this request erased at this node}
        more: {type: boolean, description: Whether this node erases more in the background}
        skippedStreams: {type: array, items: {$ref: '#/components/schemas/StreamName'}, description: Those that forbid erasure}
        skippedPatterns: {type: array, items: {$ref: '#/components/schemas/StreamOrPattern'}, description: 'The patterns that forbid erasure, if there are any'}
        unbilled:
          type: array
          description: The counted entries that it takes and that no statement has billed
          items:
            type: object
            required: [view, period, entries]
            properties:
              view: {type: string}
              period: {type: string}
              entries: {type: integer, format: int64}
        uncredited:
          type: array
          description: Those of `unbilled` that were billed and then corrected, and can no longer be credited
          items: {$ref: '#/components/schemas/ErasedInPeriod'}
        staysInTotals:
          type: array
          description: The billed entries that it takes, and that totals include again once their period has expired
          items: {$ref: '#/components/schemas/ErasedInPeriod'}
        dryRun: {type: boolean, description: 'Present if nothing was erased. `entries`, `more` and `skippedStreams` then say nothing'}
        found: {type: integer, format: int64, description: 'In a dry run, the entries that it would erase at this node and in the archive'}
        remaining:
          type: array
          description: For a key, the entries and statement lines that still have it as a view's key or as a field's value
          items:
            type: object
            required: [view, in, count, erasable]
            properties:
              view: {type: string}
              in: {type: string, enum: [entries, statements]}
              field: {type: string, description: Absent for the view's key}
              summaries: {type: boolean, description: 'Present if summaries with rules before 3 hold a text of the key as the `latest` value that `field` names'}
              count: {type: integer, format: int64}
              erasable: {type: boolean}
        incompleteViews: {type: array, items: {type: string}, description: 'The views that could not be searched to the end, so that their counts may be too low'}
        copiesUnknown: {type: boolean, description: 'Present if the entry or its original had no body any more, so that this request could not look for its equal copies or for its original at a site. Erase its key, or a copy that still has its body'}
        correctionsUnknown: {type: boolean, description: 'Present if the archive was unavailable, or too large to be searched to the end for other versions of the erased events. Unless the erasure is `incomplete`, the nodes search it before the erasure is finished'}
        incomplete: {type: boolean, description: 'Present if something was left or could not be searched, so that data may remain after the erasure is finished. The warnings say what'}
        warnings: {type: array, items: {type: string}, description: 'What remains, and what the erasure does to bills and totals'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    Erasure:
      type: object
      description: Of one entry (`ref`, `origin` and, until it is cut, `sequence` and `stream`), of a key (`keyHash`, optionally `stream`), or of a site's entry whose copy is no longer in the log (`site` and `stream`)
      required: [time, reason, node]
      properties:
        by: {type: string, description: The administrator}
        node: {$ref: '#/components/schemas/NodeId'}
        origin: {$ref: '#/components/schemas/Origin'}
        sequence: {type: integer, format: int64}
        ref: {type: string, description: Opaque}
        keyHash: {$ref: '#/components/schemas/Hash'}
        site: {type: string, description: 'The erasure reaches only what has outlived the copies from this site, such as the rows of a table'}
        skippedStreams: {type: array, items: {$ref: '#/components/schemas/StreamName'}, description: 'Of an imported erasure: the streams that it leaves alone because they forbid erasure'}
        skippedPatterns: {type: array, items: {$ref: '#/components/schemas/StreamOrPattern'}, description: The same for patterns}
        stream: {$ref: '#/components/schemas/StreamName'}
        time: {$ref: '#/components/schemas/Time'}
        reason: {$ref: '#/components/schemas/ErasureReason'}
    ErasedInPeriod:
      type: object
      required: [view, period, entries]
      properties:
        view: {type: string}
        period: {type: string}
        entries: {type: integer, format: int64}
    ErasurePage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Erasure'}}
        next: {$ref: '#/components/schemas/Next'}
    StreamPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/StreamSummary'
        policies: {type: array, items: {$ref: '#/components/schemas/PatternPolicy'}, description: 'The policies by pattern, the most specific first'}
        next:
          $ref: '#/components/schemas/Next'
    SourceProgress:
      type: object
      description: '`highWater` is the highest sequence without a gap before it, and `highest` the highest of all'
      required: [source, highWater, gaps, highest, more]
      properties:
        source:
          $ref: '#/components/schemas/EntryText'
        highWater:
          $ref: '#/components/schemas/Exact'
        gaps:
          type: array
          items:
            $ref: '#/components/schemas/SequenceGap'
        highest:
          $ref: '#/components/schemas/Exact'
        more:
          type: boolean
          description: Whether there are more gaps than the 1,000 listed
        warnings: {type: array, items: {type: string}, description: 'Says that the node has no numbers of the source, which may yet have had entries in `stream` that have expired or are archived (`source-may-be-unknown`)'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    SequenceGap:
      type: object
      description: Both ends are inclusive
      required: [from, to]
      properties:
        from:
          $ref: '#/components/schemas/Exact'
        to:
          $ref: '#/components/schemas/Exact'
    CloudEvent:
      type: object
      # Without `properties`: generated clients would drop the extensions.
      description: The JSON format of CloudEvents 1.0. `specversion`, `id`, `source` and `type` are required. An entry without a body has no data, but `parleyabsent`, `parleyabsenttime` and, if erased, `parleyabsentreason`
      additionalProperties: true
      example: {specversion: '1.0', id: order-7, source: /shop, type: order.placed, partitionkey: customer-42, data: {total: 12}}
    CloudEventBatch:
      type: array
      items:
        $ref: '#/components/schemas/CloudEvent'
    CloudEventResult:
      oneOf:
      - $ref: '#/components/schemas/Appended'
      - $ref: '#/components/schemas/AppendedEvents'
    AppendedEvents:
      type: object
      required: [items, count, duplicates]
      properties:
        items:
          type: array
          description: The entry of each event, in their order
          items:
            $ref: '#/components/schemas/Appended'
        count:
          type: integer
          format: int64
          description: New events
        duplicates:
          type: integer
          format: int64
          description: Known events
        erased: {type: integer, format: int64, description: Those of the duplicates whose first entry was erased; absent if there are none}
        warning:
          type: string
          description: Says that `ce-` headers were not stored
        warningCode: {type: string, description: The stable code of the warning}
    EntryPage:
      type: object
      properties:
        archived: {type: boolean, description: True if the list may leave out archived entries. The feed has them}
        items:
          type: array
          items:
            $ref: '#/components/schemas/Entry'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    Next:
      type: string
      description: What to give as `after` for the next page. Absent on the last page; a page with one may have few items or none.
    LatestEntries:
      type: object
      required: [items, feed]
      properties:
        archived: {type: boolean, description: True if the list may leave out archived entries. The feed has them}
        items:
          type: array
          items:
            $ref: '#/components/schemas/Entry'
        feed:
          type: string
          description: Pass it as after to /log/feed or /log/events, for all that comes later
        more:
          type: boolean
          description: Whether older entries exist
        before: {type: string, description: Present if the page has ended early among many corrections. Pass it as `before` to go on}
    FeedPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/Entry'
        next:
          type: string
          description: The cursor after the last item
        more:
          type: boolean
          description: Whether this node has more entries after `next` now
        lost: {$ref: '#/components/schemas/LostWrites'}
      required:
      - items
      - next
      - more
    By:
      type: object
      properties:
        by:
          description: From 1 to 9223372036854775807, as a number or as a string of digits
          oneOf:
          - type: integer
            format: int64
            minimum: 1
          - type: string
            pattern: ^[1-9][0-9]{0,18}$
          default: 1
        atLeast:
          description: Only for a decrement. It is refused with `below-floor` if this node's value would fall below this number. The caller must be able to read the counter
          oneOf:
          - type: integer
            format: int64
          - type: string
            pattern: ^-?[0-9]{1,19}$
      additionalProperties: false
    CounterExpiryChange:
      type: object
      additionalProperties: false
      required: [idle]
      properties:
        idle: {type: string, description: 'How long a counter stays after its last change, such as 10m or PT10M. From 1 second to 36,500 days'}
    CounterExpiry:
      type: object
      required: [prefix, idle]
      properties:
        prefix: {type: string}
        idle: {type: string, description: An ISO 8601 duration}
    CounterExpiries:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CounterExpiry'}}
    Counter:
      type: object
      description: 'An exception to `required`: a caller who may write the name but not read it gets only `name`'
      properties:
        name:
          type: string
        value:
          $ref: '#/components/schemas/Exact'
        increments:
          $ref: '#/components/schemas/Exact'
        decrements:
          $ref: '#/components/schemas/Exact'
        byNode:
          type: object
          description: What each node has counted, all its incarnations together. May be absent if more than 2,048 origins have counted
          additionalProperties:
            type: object
            properties:
              increments:
                $ref: '#/components/schemas/Exact'
              decrements:
                $ref: '#/components/schemas/Exact'
            required:
            - increments
            - decrements
      required:
      - name
      - value
      - increments
      - decrements
    CounterPage:
      type: object
      properties:
        items:
          type: array
          items:
            type: object
            properties:
              name:
                type: string
              value:
                $ref: '#/components/schemas/Exact'
            required:
            - name
            - value
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    BatchLine:
      type: object
      description: 'One write. A value is one of `json`, `text` and `base64`; `mediaType` says more about it.'
      properties:
        op:
          type: string
          enum: [append, increment, decrement, raise, put, delete, resetCounter, resetMaximum, add, remove, putEntry, removeEntry, atomic, renew, renewEntry]
          description: '`put` and `delete` act on registers only; a counter or maximum of that name stays. `add` and `remove` act on sets, and `putEntry` and `removeEntry` on maps.
            `renew` and `renewEntry` write all values of a member or key again with the expiry in `expires`, and respond with their number in `renewed`.
            `atomic` makes the next `lines` lines a group that is written whole or not at all. It needs `atomic=false`, and a request can have 256 groups'
        name:
          type: string
          minLength: 1
          maxLength: 200
          description: For all operations except `append` and `atomic`
        json: {}
        text:
          type: string
        base64:
          type: string
          format: byte
        mediaType:
          type: string
          description: 'Default: application/json, text/plain;charset=utf-8 or application/octet-stream'
        key:
          type: string
          minLength: 1
          maxLength: 255
          description: For this line, as the header Idempotency-Key
        by:
          type: integer
          format: int64
          minimum: 1
          # Not a `default`: generated clients would send it with every operation.
          description: For `increment` and `decrement`; 1 if absent
        value:
          type: integer
          format: int64
          description: For `raise`
        ifMatch:
          type: string
          description: For a register, a stamp or `*`. For a set or map, a version or `*`
        ifNoneMatch:
          type: string
          description: For a register, a stamp or `*`. For a set or map, a version or `*`
        expires:
          type: string
          description: For `put`, `add`, `putEntry`, `renew` and `renewEntry`, as the header Parley-Expires
        stream:
          type: string
          description: For `append`; `default` if absent
        entryKey:
          type: string
          description: For `append`, as the header Parley-Key but not encoded
        id:
          type: string
          description: Likewise for Parley-Id
        source:
          type: string
          description: Likewise for Parley-Source
        sourceSequence:
          type: integer
          format: int64
          description: Likewise for Parley-Source-Sequence
          minimum: 1
        member: {type: string, minLength: 1, maxLength: 200, description: 'For `add`, `remove` and `renew`'}
        entry: {type: string, minLength: 1, maxLength: 200, description: 'For `putEntry`, `removeEntry` and `renewEntry`, the key in the map'}
        replaces: {type: string, description: 'For a set or map, as the header Parley-Replaces'}
        atLeast: {type: integer, format: int64, description: 'For `decrement`, the floor below which it is refused'}
        lines: {type: integer, minimum: 1, description: 'For `atomic`, the number of lines in the group'}
      required: [op]
    NamesToRead:
      type: object
      additionalProperties: false
      properties:
        counters:
          type: array
          items:
            type: string
        maxima:
          type: array
          items:
            type: string
        registers:
          type: array
          items:
            type: string
        sets:
          type: array
          items: {type: object, additionalProperties: false, required: [name, member], properties: {name: {type: string}, member: {type: string}}}
        maps:
          type: array
          items: {type: object, additionalProperties: false, required: [name, key], properties: {name: {type: string}, key: {type: string}}}
    ReadResults:
      type: object
      properties:
        items:
          type: array
          description: The counters, then the maxima, the registers, the sets and the maps, each in the order of the request
          items:
            type: object
            properties:
              status:
                type: integer
                description: The status of a single read, or 413 for a register or an entry whose value would take the response beyond 128 KiB of values
              body:
                type: object
                description: The problem, or the item. A counter or maximum has `name` and `value`. A register has its listed fields, and its value in `base64`. A member or an entry is an `Element` with its values in `base64`
            required: [status, body]
      required: [items]
    BatchAnswers:
      type: object
      properties:
        items:
          type: array
          items:
            type: object
            properties:
              status:
                type: integer
                description: The status that this write would get as a single request
              body:
                type: object
                description: Its answer, or its problem. Of a counter only `name` and `value`; of a reset only `name`. An atomic group has one item, with the status and body that it would get as an atomic batch
            required: [status, body]
      required: [items]
    Maximum:
      type: object
      description: 'An exception to `required`: a caller who may write the name but not read it gets only `name`'
      properties:
        name:
          type: string
        value:
          $ref: '#/components/schemas/Exact'
      required:
      - name
      - value
    MaximumPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/Maximum'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    Raise:
      type: object
      properties:
        value:
          description: From -9223372036854775808 to 9223372036854775807, as a number or as a string of digits
          oneOf:
          - type: integer
            format: int64
          - type: string
            pattern: ^-?[0-9]{1,19}$
      required:
      - value
      additionalProperties: false
    RegisterWrite:
      type: object
      properties:
        name:
          type: string
        stamp:
          type: string
          description: Unique among all writes
        origin:
          $ref: '#/components/schemas/Origin'
        timestamp:
          $ref: '#/components/schemas/Time'
        mediaType:
          type: string
          description: Absent for a deletion
        size:
          type: integer
          format: int64
          description: Bytes; absent for a deletion
        json: {description: 'With `values=true`, the value if it is JSON'}
        text: {type: string, description: Else the value if it is text}
        base64: {type: string, format: byte, description: Else the value}
        expires:
          $ref: '#/components/schemas/Time'
        droppedExpiry: {type: string, format: date-time, description: 'After a write without an expiry, when the replaced value would have expired'}
      required:
      - name
      - stamp
      - origin
      - timestamp
    RegisterPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/RegisterWrite'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    CollectionPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {type: object, required: [name], properties: {name: {type: string}}}}
        next: {$ref: '#/components/schemas/Next'}
    Element:
      type: object
      description: A member of a set, with `set` and `member`, or an entry of a map, with `map` and `key`. The list of one set or map leaves out its name. The other fields describe the latest value
      required: [version, values, stamp, origin, timestamp]
      properties:
        set: {type: string}
        member: {type: string}
        map: {type: string}
        key: {type: string}
        version: {type: string, description: 'Names all its values, for Parley-Replaces and If-Match'}
        values: {type: integer, minimum: 1, description: How many values or adds it has}
        stamp: {type: string, description: Unique among all writes. It is also the version that names only this value}
        origin: {$ref: '#/components/schemas/Origin'}
        timestamp: {$ref: '#/components/schemas/Time'}
        expires: {$ref: '#/components/schemas/Time'}
        mediaType: {type: string, description: Only in a map}
        size: {type: integer, format: int64, description: Bytes; only in a map}
        json: {description: The value if it is JSON}
        text: {type: string, description: Else the value if it is text}
        base64: {type: string, format: byte, description: Else the value}
        rivals: {type: array, items: {$ref: '#/components/schemas/RivalValue'}, description: 'The other values, the latest first. Absent if there are none'}
    RivalValue:
      type: object
      required: [stamp, origin, timestamp]
      properties:
        stamp: {type: string, description: Unique among all writes. It is also the version that names only this value}
        origin: {$ref: '#/components/schemas/Origin'}
        timestamp: {$ref: '#/components/schemas/Time'}
        expires: {$ref: '#/components/schemas/Time'}
        mediaType: {type: string, description: Only in a map}
        size: {type: integer, format: int64, description: Bytes; only in a map}
        json: {description: The value if it is JSON}
        text: {type: string, description: Else the value if it is text}
        base64: {type: string, format: byte, description: Else the value}
    CollectionSize:
      type: object
      properties:
        set: {type: string}
        map: {type: string}
        size: {type: integer, format: int64}
      required: [size]
    ElementPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Element'}}
        next: {$ref: '#/components/schemas/Next'}
    ElementWrite:
      type: object
      description: A caller who may write the set or map but not read it gets no `values`, `alone` or `droppedExpiry`
      required: [stamp, origin, timestamp]
      properties:
        set: {type: string}
        member: {type: string}
        map: {type: string}
        key: {type: string}
        stamp: {type: string, description: Unique among all writes. It is also the version that names only this value}
        origin: {$ref: '#/components/schemas/Origin'}
        timestamp: {$ref: '#/components/schemas/Time'}
        expires: {$ref: '#/components/schemas/Time'}
        droppedExpiry: {type: string, format: date-time, description: 'After a write without an expiry, the earliest time at which a value that it replaced would have expired'}
        mediaType: {type: string, description: Only in a map}
        size: {type: integer, format: int64, description: Bytes; only in a map}
        values: {type: integer, description: 'How many values this node has afterwards; with `Parley-Nodes`, once it has caught up with those nodes'}
        alone: {type: boolean, description: 'Whether it had no rival. Present only if `Parley-Nodes` was given and a majority has confirmed the write. Of two concurrent writes, at most one is alone'}
    ElementRemoval:
      type: object
      description: A caller who may write the set or map but not read it gets only the names
      properties:
        set: {type: string}
        member: {type: string}
        map: {type: string}
        key: {type: string}
        removed: {type: integer, description: How many values or adds are gone}
        values: {type: integer, description: 'How many values this node has afterwards; with `Parley-Nodes`, once it has caught up with those nodes'}
    CheckpointId:
      type: string
      description: A checkpoint's id; not `latest` or `policy`
      pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$
    CheckpointSeries:
      type: string
      description: The name of an application's series of checkpoints, which has its own latest checkpoint, logical times, retention and limits. `readNames` and `writeNames` apply to it. All series share the ids, so begin each id with its series
      pattern: ^[A-Za-z0-9][A-Za-z0-9._:/-]{0,127}$
    CheckpointStatus:
      type: string
      description: |
        `collecting`: some nodes are missing, and there is time. `complete`: all nodes have submitted. `expired`: the deadline has passed and some are missing; a state that was submitted in time may still arrive. `aborted`: given up. `conflicted`: two sides accepted contradicting values, as `conflicts` says. All nodes that have the same information report the same status.
      enum:
      - collecting
      - complete
      - expired
      - aborted
      - conflicted
    CheckpointOpening:
      type: object
      properties:
        id:
          description: 'Default: a fresh one'
          allOf:
          - $ref: '#/components/schemas/CheckpointId'
        series:
          $ref: '#/components/schemas/CheckpointSeries'
        expectedNodes:
          type: array
          description: 'Who must submit: registered nodes, or in a series any participants. Default: this node, and its peers that are not removed and have sent at least one message'
          minItems: 1
          maxItems: 1024
          uniqueItems: true
          items:
            $ref: '#/components/schemas/NodeId'
        timeout:
          type: string
          description: 'How long states are accepted: a duration from 100ms to 7d. Default: that of the policy'
        automatic:
          type: boolean
          description: Whether each node submits a snapshot of its replica by itself. In a series, it defaults to false and cannot be true
          default: true
      additionalProperties: false
    Checkpoint:
      type: object
      properties:
        id:
          $ref: '#/components/schemas/CheckpointId'
        series:
          $ref: '#/components/schemas/CheckpointSeries'
        status:
          $ref: '#/components/schemas/CheckpointStatus'
        automatic:
          type: boolean
        opened:
          $ref: '#/components/schemas/Time'
        deadline:
          $ref: '#/components/schemas/Time'
        completed:
          description: Only for a complete checkpoint
          allOf:
          - $ref: '#/components/schemas/Time'
        expectedNodes:
          type: array
          items:
            $ref: '#/components/schemas/NodeId'
        missingNodes:
          type: array
          items:
            $ref: '#/components/schemas/NodeId'
        nodes:
          type: object
          description: What each node has submitted so far; empty for a caller who may open it but not read its series
          additionalProperties:
            type: object
            properties:
              root:
                $ref: '#/components/schemas/Hash'
              size:
                type: integer
                format: int64
                description: Bytes
              logicalTime:
                $ref: '#/components/schemas/Exact'
              submitted:
                $ref: '#/components/schemas/Time'
              by:
                description: The node that accepted the state
                allOf:
                - $ref: '#/components/schemas/Origin'
            required:
            - root
            - size
            - logicalTime
            - submitted
            - by
        combinedRoot:
          description: Only for a complete checkpoint
          allOf:
          - $ref: '#/components/schemas/Hash'
        minLogicalTime:
          description: Only for a complete checkpoint
          allOf:
          - $ref: '#/components/schemas/Exact'
        maxLogicalTime:
          description: Only for a complete checkpoint
          allOf:
          - $ref: '#/components/schemas/Exact'
        conflicts:
          type: array
          description: The conflicts of a conflicted checkpoint, each with both sides
          items:
            type: string
      required:
      - id
      - status
      - automatic
      - opened
      - deadline
      - expectedNodes
      - missingNodes
      - nodes
    CheckpointPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/Checkpoint'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    CheckpointEnd:
      type: object
      properties:
        id:
          $ref: '#/components/schemas/CheckpointId'
        ended:
          type: string
          enum:
          - aborted
          - removed
      required:
      - id
      - ended
    CheckpointReport:
      type: object
      properties:
        valid:
          type: boolean
        chunks:
          type: integer
          format: int64
          description: Chunks that were read
        mismatches:
          type: array
          description: What does not match, each with the actual and the expected value
          items:
            type: string
      required:
      - valid
      - chunks
      - mismatches
    CheckpointPolicyChange:
      type: object
      properties:
        interval:
          type: string
          description: A duration from 1s to 365d; null or 0s switches it off
          nullable: true
        timeout:
          type: string
          description: A duration from 100ms to 7d. In a series, null stands for the cluster's
          nullable: true
        retain:
          type: integer
          minimum: 1
          maximum: 100
          description: In a series, null stands for the cluster's
          nullable: true
      description: Omitted fields keep their values. Give at least one field
      additionalProperties: false
    CheckpointPolicy:
      type: object
      properties:
        interval:
          type: string
          description: 'From one opening to the next; null: only when asked'
          format: duration
          nullable: true
        timeout:
          type: string
          description: How long states are accepted, where an opening does not say it
          format: duration
        retain:
          type: integer
          description: How many complete checkpoints are kept, and how many others that are finished
      required:
      - interval
      - timeout
      - retain
    SubmittedState:
      type: object
      properties:
        id:
          $ref: '#/components/schemas/CheckpointId'
        node:
          $ref: '#/components/schemas/NodeId'
        root:
          $ref: '#/components/schemas/Hash'
        size:
          type: integer
          format: int64
          description: Bytes
        logicalTime:
          $ref: '#/components/schemas/Exact'
        status:
          $ref: '#/components/schemas/CheckpointStatus'
        missingNodes:
          type: array
          items:
            $ref: '#/components/schemas/NodeId'
      required:
      - id
      - node
      - root
      - size
      - logicalTime
      - status
      - missingNodes
    ChunkProof:
      type: object
      properties:
        format:
          type: string
          enum:
          - parley-proof-1
        checkpoint:
          type: object
          description: What was opened
          properties:
            id:
              $ref: '#/components/schemas/CheckpointId'
            series:
              $ref: '#/components/schemas/CheckpointSeries'
            expectedNodes:
              type: array
              description: Ascending
              items:
                $ref: '#/components/schemas/NodeId'
            timeoutMicros:
              $ref: '#/components/schemas/Exact'
            automatic:
              type: boolean
          required:
          - id
          - expectedNodes
          - timeoutMicros
          - automatic
        header:
          type: object
          description: What the node submitted
          properties:
            opening:
              $ref: '#/components/schemas/Hash'
            node:
              $ref: '#/components/schemas/NodeId'
            logicalTime:
              $ref: '#/components/schemas/Exact'
            size:
              $ref: '#/components/schemas/Exact'
            root:
              $ref: '#/components/schemas/Hash'
          required:
          - opening
          - node
          - logicalTime
          - size
          - root
        chunk:
          type: object
          properties:
            index:
              type: integer
            size:
              type: integer
              description: Bytes
            hash:
              $ref: '#/components/schemas/Hash'
          required:
          - index
          - size
          - hash
        statePath:
          type: array
          description: From the chunk up to the root of the state
          items:
            $ref: '#/components/schemas/Hash'
        stateChunks:
          type: integer
        headerIndex:
          type: integer
        headers:
          type: integer
        headerPath:
          type: array
          description: From the header up to the combined root
          items:
            $ref: '#/components/schemas/Hash'
        combinedRoot:
          $ref: '#/components/schemas/Hash'
      required:
      - format
      - checkpoint
      - header
      - chunk
      - statePath
      - stateChunks
      - headerIndex
      - headers
      - headerPath
      - combinedRoot
    StreamRemoval:
      type: object
      required: [name]
      properties:
        name: {$ref: '#/components/schemas/StreamName'}
    LockedStream:
      type: object
      description: What an import has not applied to a stream that forbids erasure
      required: [stream, skippedErasures, skippedPolicy]
      properties:
        stream: {$ref: '#/components/schemas/StreamName'}
        skippedErasures: {type: integer, format: int64, description: Whether or not the stream has their keys}
        skippedPolicy: {type: boolean, description: Whether the stream kept its policy in place of a stricter one}
    LockedPattern:
      type: object
      description: As a LockedStream, for all streams that match a pattern
      required: [pattern, skippedErasures, skippedPolicy]
      properties:
        pattern: {$ref: '#/components/schemas/StreamOrPattern'}
        skippedErasures: {type: integer, format: int64}
        skippedPolicy: {type: boolean}
    ImportResult:
      type: object
      required: [node, bytes, entries, cells, states, skipped, removed, unsignedEntries, archivedEntries, missingStates, cursor]
      properties:
        node: {$ref: '#/components/schemas/NodeId'}
        bytes: {type: integer, format: int64, description: Of the file}
        entries: {type: integer, format: int64, description: That were new here}
        cells: {type: integer, format: int64, description: Other writes that were new here}
        states: {type: integer, format: int64, description: That were new here}
        skipped: {type: integer, format: int64, description: Entries and cells that were here already}
        removed: {type: integer, format: int64, description: Values that the exporting node had deleted}
        lockedStreams: {type: array, items: {$ref: '#/components/schemas/LockedStream'}}
        lockedPatterns: {type: array, items: {$ref: '#/components/schemas/LockedPattern'}}
        warnings: {type: array, items: {type: string}, description: 'The views whose periods now wait for an administrator, and the sinks that deliver'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        unsignedEntries: {type: integer, format: int64, description: New entries that no head by their writer's key covered}
        archivedEntries: {type: integer, format: int64, description: Entries that need the exporting cluster's archive}
        missingStates: {type: integer, format: int64, description: States whose bytes the exporting node did not have}
        cursor: {type: string, description: Covers all that this node has now}
    Replica:
      type: object
      properties:
        cursor: {type: string, description: Covers all that this node has}
        node:
          $ref: '#/components/schemas/NodeId'
        origin:
          $ref: '#/components/schemas/Origin'
        stateDigest:
          $ref: '#/components/schemas/Hash'
        origins:
          type: array
          items:
            type: object
            properties:
              origin:
                $ref: '#/components/schemas/Origin'
              version:
                type: integer
                format: int64
              logSize:
                type: integer
                format: int64
              logRoot:
                $ref: '#/components/schemas/Hash'
            required:
            - origin
            - version
            - logSize
            - logRoot
      required:
      - node
      - origin
      - stateDigest
      - origins
    Verification:
      type: object
      properties:
        entries:
          type: integer
          format: int64
          description: Log entries read
        cells:
          type: integer
          format: int64
          description: Counter shares and registers read
        mismatches:
          type: array
          items:
            type: object
            properties:
              origin:
                $ref: '#/components/schemas/Origin'
              part:
                type: string
                enum:
                - log
                - cells
              stored:
                type: string
                description: What the store gives now
              kept:
                type: string
                description: What was kept when it was written
            required:
            - origin
            - part
            - stored
            - kept
      required:
      - entries
      - cells
      - mismatches
    Backup:
      type: object
      required: [name, state, started, bytes, percent]
      properties:
        name: {type: string, description: The name of its file}
        state: {type: string, description: '`running`, `complete` or `failed`'}
        started: {$ref: '#/components/schemas/Time'}
        bytes: {type: string, pattern: '^[0-9]+$', description: Written so far}
        percent: {type: integer, format: int32}
        error: {type: string, description: Why it failed}
    Backups:
      type: object
      required: [available, keep, overdue, items]
      properties:
        available: {type: boolean, description: Whether the database and the folder allow a backup}
        reason: {type: string, description: Why they do not}
        continuous: {type: boolean}
        upTo: {$ref: '#/components/schemas/Time'}
        ageSeconds: {type: integer, format: int64, description: 'The time since `upTo`, up to which a backup has all writes'}
        checkSeconds: {type: integer, format: int64, description: The time within which the status warns if a file of the continuous backup is damaged now}
        testCopy: {type: boolean, description: Present if the node was restored as a test copy}
        warnings: {type: array, items: {type: string}, description: 'What is wrong with the backups, as in the status'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        restore: {type: string, description: The warning about a restore that nobody has confirmed}
        folder: {type: string}
        interval: {type: string, description: An ISO 8601 duration; absent without a schedule}
        next: {$ref: '#/components/schemas/Time'}
        keep: {type: integer, format: int32}
        overdue: {type: boolean, description: Whether two intervals have passed without a backup}
        items: {type: array, items: {$ref: '#/components/schemas/Backup'}, description: 'The running or failed attempt, then the files, newest first'}
    SignOnStatus:
      type: object
      required: [enabled]
      properties:
        enabled: {type: boolean}
    SignOnStart:
      type: object
      required: [redirectUri]
      properties:
        redirectUri: {type: string, description: An address that is registered at the provider}
        reauthenticate: {type: boolean, description: Whether the provider must ask for credentials despite a session}
    StartedSignOn:
      type: object
      required: [url, state, verifier]
      properties:
        url: {type: string}
        state: {type: string, description: Accept only a redirect that has this state}
        verifier: {type: string, description: The secret that finishes the sign-on}
    SignOnFinish:
      type: object
      required: [redirectUri, code, verifier]
      properties:
        redirectUri: {type: string, description: The same as at the start}
        code: {type: string}
        verifier: {type: string}
    SignOnSession:
      type: object
      required: [id, name, token, expires]
      properties:
        id: {type: string}
        name: {type: string, description: The caller's name}
        token: {type: string}
        expires: {type: string, format: date-time}
    Drain:
      type: object
      properties:
        state:
          type: string
          enum:
          - serving
          - draining
          - drained
        safeToStop:
          type: boolean
        message:
          type: string
        waitingFor:
          type: array
          description: Why a draining node is not safe to stop yet
          items:
            type: string
      required:
      - state
      - safeToStop
      - message
      - waitingFor
    Peer:
      type: object
      properties:
        node:
          $ref: '#/components/schemas/NodeId'
        state:
          type: string
          enum:
          - live
          - stale
          - removed
        lastHeard:
          type: object
          properties:
            round:
              type: integer
              format: int64
              description: This node's round
            time:
              $ref: '#/components/schemas/Time'
          required:
          - round
          - time
          description: 'Absent: never'
        lagKnown:
          type: boolean
          description: Whether the peer has reported recently. If not, behind and ahead are outdated
        paused: {type: boolean, description: True if the peer says that its gossip is paused; otherwise absent}
        inSync:
          type: boolean
          description: Whether the peer is known to have the same writes; false while its lag is unknown
        behind:
          type: integer
          format: int64
          description: Versions that this node has and the peer is not known to have
        behindFor:
          type: string
          description: How long a live peer had lacked the oldest of them at its last report, an ISO 8601 duration
        ahead:
          type: integer
          format: int64
          description: Versions that the peer has and this node lacks
        address:
          type: string
          description: 'Absent: it was never a member'
        protocol:
          type: integer
          description: 'The version of the protocol that this node speaks with it; absent: it is no member, or they have no version in common, see the warnings in /status'
          example: 3
        duplicate:
          type: boolean
          description: 'Several members use its id; absent: one does'
        forks:
          type: array
          description: 'Forks, where the peer has another history than this node; absent: none'
          items:
            type: object
            required: [origin, version, here, there]
            properties:
              origin:
                type: string
                description: Whose history, node and incarnation
                example: n1~8f14e45fceea167a
              version:
                type: integer
                format: int64
                description: Where they were compared
              here:
                type: string
                description: The hash at this node
              there:
                type: string
                description: The hash at the peer
        clock:
          type: object
          description: How the clock of the peer compares with the time that this node uses
          properties:
            agrees:
              type: boolean
              description: >-
                Whether it is near what most live nodes agree on, or near this node's where no
                majority does
            offset:
              type: string
              description: >-
                How far it is ahead, an ISO 8601 duration; "-PT2H": behind. Absent: the peer is
                silent
            refusedAhead:
              type: string
              description: >-
                How far ahead the peer stamped the writes that this node leaves out. Absent:
                nothing is left out
          required:
          - agrees
      required:
      - node
      - state
      - inSync
      - behind
      - ahead
      - clock
    PeerPage:
      type: object
      properties:
        items:
          type: array
          items:
            $ref: '#/components/schemas/Peer'
        next:
          $ref: '#/components/schemas/Next'
      required:
      - items
    GossipChange:
      type: object
      properties:
        fanout:
          type: integer
          minimum: 1
          maximum: 64
        interval:
          type: string
          description: A duration from 50ms to 1h
        staleRounds:
          type: integer
          minimum: 2
          maximum: 100000
        paused:
          type: boolean
        splitFrom:
          type: array
          description: Nodes that this node ignores, as if the network were split; for testing. It ends after ten minutes, and with a restart
          items:
            $ref: '#/components/schemas/NodeId'
      description: Omitted fields keep their values. Give at least one field
      additionalProperties: false
    Gossip:
      type: object
      properties:
        fanout:
          type: integer
          format: int64
        interval:
          type: string
          format: duration
        staleRounds:
          type: integer
          format: int64
        paused:
          type: boolean
        splitFrom:
          type: array
          items:
            $ref: '#/components/schemas/NodeId'
        statistics:
          type: object
          properties:
            rounds:
              type: integer
              format: int64
            messagesSent:
              type: integer
              format: int64
            bytesSent:
              type: integer
              format: int64
            messagesReceived:
              type: integer
              format: int64
            bytesReceived:
              type: integer
              format: int64
            syncs:
              type: integer
              format: int64
              description: Deltas and pages that brought something new
            incarnations:
              type: integer
              format: int64
              description: New incarnations since the start
            held:
              type: integer
              format: int64
              description: Pushes that wait for their causes
            refused:
              type: object
              description: Messages that the protocol refused, by reason
              additionalProperties:
                type: integer
                format: int64
            dropped:
              type: object
              description: Messages that the transport dropped, by reason
              additionalProperties:
                type: integer
                format: int64
          required:
          - rounds
          - messagesSent
          - bytesSent
          - messagesReceived
          - bytesReceived
          - syncs
          - incarnations
          - held
          - refused
          - dropped
      required:
      - fanout
      - interval
      - staleRounds
      - paused
      - splitFrom
      - statistics
    Stats:
      type: object
      properties:
        log:
          type: object
          properties:
            entries:
              type: integer
              format: int64
            contributingNodes:
              type: integer
              format: int64
            events:
              type: integer
              format: int64
              description: The counter `events`
            activity:
              type: integer
              format: int64
              description: The counter `activity`
            streams:
              type: integer
              format: int64
              description: Streams that have entries
            accepted:
              type: integer
              format: int64
              description: Entries that this node has appended since its start
            duplicates:
              type: integer
              format: int64
              description: Appends that it has recognised as duplicates
            conflicts:
              type: integer
              format: int64
              description: Appends that it has refused because their identity had other content
          required:
          - entries
          - contributingNodes
          - events
          - activity
        replication:
          type: object
          properties:
            messagesSent:
              type: integer
              format: int64
            messagesReceived:
              type: integer
              format: int64
            syncs:
              type: integer
              format: int64
            trackedNodes:
              type: integer
              format: int64
              description: Peers that are known, removed ones included
            round:
              type: integer
              format: int64
          required:
          - messagesSent
          - messagesReceived
          - syncs
          - trackedNodes
          - round
        checkpoints:
          type: object
          properties:
            completed:
              type: integer
              format: int64
              description: How many checkpoints have ever completed
            failedVerifications:
              type: integer
              format: int64
              description: Roots that were stated wrong and chunks that were found damaged, since the start
            latest:
              description: 'The id of the one that became complete last; null: none'
            averageStateBytes:
              type: integer
              format: int64
              description: The average state size over all checkpoints that have ever completed
          required:
          - completed
          - failedVerifications
          - latest
          - averageStateBytes
      required:
      - log
      - replication
      - checkpoints
    Csv:
      type: string
      description: RFC 4180 with a header, in UTF-8 with a byte order mark. A text that a spreadsheet would run or convert has an apostrophe in front; so has one that begins with an apostrophe. Within a text, U+02BC precedes a formula that follows another separator or a line break. A failure midway closes the connection
    StateValues:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StateValue'}}
    StateValue:
      type: object
      required: [key, partition, format]
      properties:
        key: {type: string}
        value: {description: 'The JSON as it is stored; with another codec a string, in base64 for `bytes`'}
        partition: {type: integer}
        format: {type: integer, description: The application's version of the encoding}
    ViewDefinition:
      type: object
      description: A path is a JSON Pointer into the payload, or the name of a computed value
      required: [streams]
      additionalProperties: false
      properties:
        streams: {type: array, items: {$ref: '#/components/schemas/StreamOrPattern'}, description: A restricted caller sees only those that can match its own streams}
        computed: {type: object, additionalProperties: {type: string}, description: 'Names and formulas, such as `Quantity * UnitPrice`'}
        filter: {type: string, description: A formula. Entries for which it is false or null are skipped}
        where: {type: object, additionalProperties: {type: array, items: {type: string}}, description: 'For each path, the values of which an entry must have one'}
        time: {type: string, description: 'The path of the event''s time. Default: the entry''s timestamp'}
        zone: {type: string, description: The time zone of windows and local times, example: Europe/Berlin}
        period: {type: string, enum: [day, week, month, quarter], description: What a statement closes. Without it the view has no statements}
        periodStart:
          type: object
          description: When periods and windows begin. The defaults are midnight, Monday and the first of the month
          additionalProperties: false
          properties:
            day: {description: 'A day of the month as a number, or a weekday such as `sunday`'}
            time: {type: string, example: '04:00'}
        since: {type: string, description: The first period that is closed, example: 2027-01}
        grace: {type: string, description: 'How long after its end a period closes by itself. Default: only on request', example: P3D}
        key: {type: string, description: 'The path of the key. Default: the entry''s key'}
        fields: {type: object, additionalProperties: {type: string}, description: Names and paths of what entries are grouped and found by}
        text: {type: array, items: {type: string}, description: The paths of what can be searched by words}
        values: {type: object, additionalProperties: {$ref: '#/components/schemas/ViewValue'}}
        rules: {type: integer, minimum: 1, maximum: 3, description: 'Only in a request; see `rules` of a View. A new view gets 3 by default. An existing one keeps its own, except that a change raises 1 to 2'}
    EarlierDefinition:
      type: object
      required: [until, definition]
      properties:
        until: {type: string, description: The first period of the next definition}
        definition: {$ref: '#/components/schemas/ViewDefinition'}
    ViewValue:
      type: object
      description: Either `count`, or one path
      additionalProperties: false
      properties:
        count: {type: boolean}
        sum: {type: string}
        min: {type: string}
        max: {type: string}
        avg: {type: string}
        unique: {type: string}
        latest: {type: string}
        optional: {type: boolean, description: Whether an entry without the value is counted instead of rejected}
        unit: {type: string, maxLength: 32, description: For display only, example: GBP}
        decimals: {type: integer, minimum: 0, maximum: 38, description: The decimal places to display. Responses stay exact}
    View:
      type: object
      description: The counts cover only the streams that the caller may read. For a link they cover its keys and sites, `duplicates` is always 0, and the definition has no streams, paths, conditions or formulas
      required: [name, definition, defined, state, lag, progress, entries, duplicates, conflicts, rejected]
      properties:
        name: {type: string}
        definition: {$ref: '#/components/schemas/ViewDefinition'}
        defined: {$ref: '#/components/schemas/Time'}
        state: {type: string, enum: [filling, ready, failing]}
        lag: {type: integer, format: int64, description: The writes of all kinds that it has yet to pass at this node}
        progress: {type: number, minimum: 0, maximum: 1}
        rebuilding: {type: number, minimum: 0, maximum: 1, description: 'The progress while it reads entries again after a change or an upgrade'}
        formulas: {type: array, items: {$ref: '#/components/schemas/StoredFormula'}}
        entries: {type: integer, format: int64}
        duplicates: {type: integer, format: int64}
        conflicts: {type: integer, format: int64}
        rejected: {type: integer, format: int64}
        voided: {type: integer, format: int64, description: 'The entries that corrections have voided or replaced'}
        bytes: {type: integer, format: int64, description: 'The size of its index at this node, if the caller may read all streams'}
        rules: {type: integer, description: 'How it reads payloads. Rules 2 add JSON in texts, `*`, `NULL` and long texts to rules 1. Rules 3 give equal numbers one text, and formulas time zones and fractions of seconds. Under rules 4, formulas compare times as times'}
        earlier: {type: array, items: {$ref: '#/components/schemas/EarlierDefinition'}, description: 'What it was before each change from a period on, the oldest first'}
        problem: {type: string, description: Why it is failing}
        definitionConflict: {type: string, description: 'What a concurrent change of its definition has lost, until the conflict is settled'}
        warnings: {type: array, items: {type: string}, description: 'The definitions of some periods that its last change has dropped, and the formulas that may not do what was meant'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    ViewOrDryRun:
      type: object
      description: The fields of a View; after a dry run, only `items`, and `warnings` and `dropped` with their codes
      properties:
        name: {type: string}
        definition: {$ref: '#/components/schemas/ViewDefinition'}
        defined: {$ref: '#/components/schemas/Time'}
        state: {type: string, enum: [filling, ready, failing]}
        lag: {type: integer, format: int64, description: The writes of all kinds that it has yet to pass at this node}
        progress: {type: number, minimum: 0, maximum: 1}
        rebuilding: {type: number, minimum: 0, maximum: 1, description: 'The progress while it reads entries again after a change or an upgrade'}
        formulas: {type: array, items: {$ref: '#/components/schemas/StoredFormula'}}
        entries: {type: integer, format: int64}
        duplicates: {type: integer, format: int64}
        conflicts: {type: integer, format: int64}
        rejected: {type: integer, format: int64}
        voided: {type: integer, format: int64, description: 'The entries that corrections have voided or replaced'}
        bytes: {type: integer, format: int64, description: 'The size of its index at this node, if the caller may read all streams'}
        rules: {type: integer, description: 'How it reads payloads. Rules 2 add JSON in texts, `*`, `NULL` and long texts to rules 1. Rules 3 give equal numbers one text, and formulas time zones and fractions of seconds. Under rules 4, formulas compare times as times'}
        earlier: {type: array, items: {$ref: '#/components/schemas/EarlierDefinition'}, description: 'What it was before each change from a period on, the oldest first'}
        problem: {type: string, description: Why it is failing}
        definitionConflict: {type: string, description: 'What a concurrent change of its definition has lost, until the conflict is settled'}
        items: {type: array, items: {$ref: '#/components/schemas/ViewEntry'}, description: 'The latest entries of its streams, newest first'}
        warnings: {type: array, items: {type: string}, description: 'As in a View, and those of this change. After a dry run, also the paths and conditions that match none of the latest entries'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        dropped: {type: array, items: {type: string}, description: 'After a dry run, the definitions of some periods that the change would drop'}
        droppedCodes: {type: array, items: {type: string}, description: 'The stable code of each sentence in `dropped`'}
    ViewList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/View'}}
    Total:
      type: object
      description: '`start` and `end` need a window. `key`, `stream`, `site` and each field are there if `by` names them, and null where the entries have none'
      required: [fields, values]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        key: {type: string, nullable: true}
        stream: {$ref: '#/components/schemas/StreamName'}
        site: {type: string, nullable: true, description: Null for the cluster's own entries}
        fields: {type: object, additionalProperties: {type: string, nullable: true}}
        values: {type: object, additionalProperties: {type: string, nullable: true}, description: Numbers are exact decimals. Null where no entry has the value}
    TotalsPage:
      type: object
      required: [items, more]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Total'}}
        next: {$ref: '#/components/schemas/Next'}
        more: {type: boolean}
        partial: {type: boolean, description: 'True if the totals may be wrong, as `omitted` and `includesErased` say. Only with `partial=true`'}
        omitted:
          type: object
          description: What the totals of all pages lack. Absent unless they are partial
          required: [rejected, conflicts, expired]
          properties:
            rejected: {type: integer, format: int64, description: The entries that the view cannot read and that may belong to the selection}
            conflicts: {type: integer, format: int64, description: 'The entries that have the identity of a counted entry and other content, and the corrections that have lost their credit'}
            expired: {type: boolean, description: True if entries of the selection may have expired or been lost}
            behind: {type: boolean, description: 'Present if the view has not read the whole log, or the node is far behind its peers'}
            deadLetters: {type: boolean, description: Present if a producer could not deliver records that may belong to the selection}
            unknownKey: {type: boolean, description: 'Present for a link if an entry that is left out may be of its keys, as when that entry has no readable key'}
            mayCountVoided: {type: boolean, description: 'Present if a voided or replaced event may count, because entries were gone before the view read or credited them'}
        includesErased: {type: boolean, description: 'True if figures from a statement may include entries that were erased. Otherwise absent'}
        warnings: {type: array, items: {type: string}, description: Why the result may not be what was meant}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    ViewEntry:
      allOf:
      - $ref: '#/components/schemas/Entry'
      - type: object
        properties:
          eventTime: {type: string, format: date-time, description: In the view's time zone}
          viewKey: {type: string}
          site: {type: string, description: The site that has sent it}
          fields: {type: object, additionalProperties: true, description: 'Each is a string, an array of several, or null'}
          values: {type: object, additionalProperties: true, description: 'As `fields`, without counts'}
          outcome: {type: string, enum: [counted, rejected, conflict, skipped], description: In a dry run and among rejected entries}
          reason: {type: string, description: Why it is rejected or a conflict}
          computed: {type: object, additionalProperties: true, description: 'In a dry run, the computed values, each as in `fields`. One that has failed is null'}
          errors: {type: object, additionalProperties: {type: string}, description: 'In a dry run, why some computed values have failed'}
    ViewEntryPage:
      type: object
      required: [items, more]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ViewEntry'}}
        next: {$ref: '#/components/schemas/Next'}
        more: {type: boolean}
        partial: {type: boolean, description: True if the view has not reached the end of the log}
        warnings: {type: array, items: {type: string}, description: Why the result may not be what was meant}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    Fates:
      type: object
      description: What has become of entries. Each is in exactly one count. A count that is unknown is null
      required: [received, billed, unbilled, repeated, rejected, conflicts, erased, lost]
      properties:
        received: {type: integer, format: int64, nullable: true, description: 'All entries: the sum of the other counts'}
        billed: {type: integer, format: int64, nullable: true, description: 'In a statement'}
        unbilled: {type: integer, format: int64, nullable: true, description: 'Counted, and in no statement yet'}
        repeated: {type: integer, format: int64, nullable: true, description: 'Another entry with the same identity and content has counted'}
        rejected: {type: integer, format: int64, nullable: true, description: 'The view cannot read them'}
        conflicts: {type: integer, format: int64, nullable: true, description: 'Another entry with the same identity and other content has counted'}
        voided: {type: integer, format: int64, nullable: true, description: 'Voided or replaced by a correction. If such an entry was billed, it leaves `billed`, which is then negative in a supplement''s account'}
        erased: {type: integer, format: int64, nullable: true, description: 'Erased before a statement had read them'}
        lost: {type: integer, format: int64, nullable: true, description: 'Taken by a hard limit or a gap before they were billed'}
    SiteAccount:
      allOf:
      - $ref: '#/components/schemas/Fates'
      - type: object
        required: [site]
        properties:
          site: {type: string, nullable: true, description: Null for the cluster's own entries}
    Account:
      allOf:
      - $ref: '#/components/schemas/Fates'
      - type: object
        description: A period's account covers all its entries. A statement's covers those that no earlier statement has read
        properties:
          sites: {type: array, items: {$ref: '#/components/schemas/SiteAccount'}, description: Only where one period or one statement is fetched}
    Period:
      type: object
      description: For a link, the counts and statements are those of its keys and sites. It gets no `account` or `due`, `missing` is empty, and `overdue` is false
      required: [period, start, end, state, billed, unbilled, rejected, overdue, missing, statements]
      properties:
        period: {type: string}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        state: {type: string, enum: [open, waiting, closed, excluded], description: '`excluded`: it is before the view''s `since`'}
        billed: {type: integer, format: int64, description: The entries in its statements}
        unbilled: {type: integer, format: int64, description: The counted entries that are in none of them}
        credits: {type: integer, format: int64, description: 'The billed entries that corrections have voided, and that no statement has credited yet. `unbilled` includes them. Absent if there are none'}
        rejected: {type: integer, format: int64, description: Its entries that the view cannot read. One whose time is unreadable counts when it was appended}
        partial: {type: boolean, description: True if entries may have been lost before they could be billed}
        account: {$ref: '#/components/schemas/Account'}
        due: {type: string, format: date-time, description: When its next statement is made without a request}
        overdue: {type: boolean}
        missing: {type: array, items: {type: string}, description: 'The unreachable nodes that it waits for, and the sites, such as `site:berlin`'}
        statements: {type: array, items: {$ref: '#/components/schemas/Statement'}}
        definition: {$ref: '#/components/schemas/ViewDefinition'}
        unbilledValues: {$ref: '#/components/schemas/StatementValues'}
        omission: {type: string, description: 'What its next statement would leave out, if anything. The `unbilledValues` are then null, except with `partial=true`'}
        warnings: {type: array, items: {type: string}, description: 'What its account leaves out, and what else to know before its next statement. Like `definition` and `unbilledValues`, they are absent in a list. A link gets only those about its own figures'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each of the `warnings`, in the same order'}
    FormulaDefinition:
      type: object
      required: [formula]
      properties:
        formula: {type: string, example: 'round(tips / amount, 4)'}
        label: {type: string, maxLength: 100}
        unit: {type: string, maxLength: 32}
    StoredFormula:
      type: object
      required: [name, formula]
      properties:
        name: {type: string}
        formula: {type: string}
        label: {type: string}
        unit: {type: string}
        needsWindow: {type: boolean}
        problem: {type: string, description: Why it does not fit the view any more}
    ThresholdDefinition:
      type: object
      required: [value, at]
      properties:
        value: {type: string, description: 'The name of a count, sum, unique or max among the values of the view'}
        at: {type: string, description: A decimal above 0, example: '1000'}
        key: {type: string, description: 'Without it, the threshold applies to each key'}
    Threshold:
      type: object
      required: [name, value, at, defined]
      properties:
        name: {type: string}
        value: {type: string}
        at: {type: string}
        key: {type: string}
        defined: {$ref: '#/components/schemas/Time'}
        problem: {type: string, description: Why it does not fit the view any more}
        numberReadAs: {type: string, description: 'Present if the view reads a JSON number that is written like the key as this other key, which the threshold does not match'}
        keyErasedAt: {type: string, description: A site that has erased its key since it was defined}
    ThresholdPage:
      type: object
      required: [items, more]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Threshold'}}
        next: {$ref: '#/components/schemas/Next'}
        more: {type: boolean}
    ThresholdUsage:
      type: object
      required: [name, key, value, at, total, crossed]
      properties:
        name: {type: string}
        key: {type: string}
        value: {type: string}
        at: {type: string}
        total: {type: string}
        crossed: {type: boolean, description: Whether the total is now at the threshold or above it}
        partial: {type: boolean, description: Present if the total may lack entries}
    ThresholdUsageList:
      type: object
      required: [items]
      properties:
        period: {type: string, description: Absent if the view has no period}
        items: {type: array, items: {$ref: '#/components/schemas/ThresholdUsage'}}
    PeriodPage:
      type: object
      required: [items, more]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Period'}}
        next: {$ref: '#/components/schemas/Next'}
        more: {type: boolean}
    Statement:
      type: object
      description: For a link, the figures are those of its keys and sites. It gets no `account` or `by`, `missing` and `logs` are empty, and `rejected`, `repeats` and `erased` are always 0
      required: [view, period, number, status, id, start, end, closed, node, forced, missing, partial, entries, keys, rejected, repeats, values, origin, sequence]
      properties:
        view: {type: string}
        period: {type: string}
        number: {type: integer, description: Those after the first are supplements}
        status: {type: string, enum: [final, provisional, superseded]}
        id: {type: string}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        opened: {type: string, format: date-time, description: 'When its first entry was written. With the id, it tells apart two statements that have one number after a restore'}
        closed: {$ref: '#/components/schemas/Time'}
        node: {type: string}
        by: {type: string, description: Who asked for it. Absent if it was due}
        narrowed: {type: boolean, description: 'True if the caller''s link hides some of its values or fields, and so cannot get its signed file. Otherwise absent'}
        forced: {type: boolean}
        missing: {type: array, items: {type: string}, description: The nodes and sites that had not reported when it was forced}
        partial: {type: boolean, description: 'True if entries may have expired, been lost or been set aside before it was made'}
        entries: {type: integer, format: int64}
        credited: {type: integer, format: int64, description: 'The entries of earlier statements that it takes back. Counts and sums are less their values. Absent if there are none'}
        keys: {type: integer, format: int64}
        rejected: {type: integer, format: int64}
        repeats: {type: integer, format: int64, description: The entries that it leaves out because another period has billed their identity in an entry that has expired}
        account: {$ref: '#/components/schemas/Account'}
        values: {$ref: '#/components/schemas/StatementValues'}
        origin: {$ref: '#/components/schemas/Origin'}
        sequence: {type: integer, format: int64, description: Of the entry with its summary}
        warnings: {type: array, items: {type: string}, description: 'What to know before billing it. They are not signed. A list and a link get only those that follow from its flags and its account'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each of the `warnings`, in the same order'}
        supplements: {type: array, items: {type: object, additionalProperties: true, description: The fields of a Statement}, description: 'Only in the response to a closing. The supplements of other periods that it has made first, to credit events that were moved out of them'}
    StatementValues:
      type: object
      description: Numbers are exact decimals. `unique` is null except for a whole key. In a supplement it counts only new values, and is null if earlier entries are gone
      additionalProperties: {type: string, nullable: true}
    StatementList:
      type: object
      required: [items, superseded]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Statement'}}
        superseded: {type: array, items: {$ref: '#/components/schemas/Statement'}}
    StatementItem:
      type: object
      description: '`stream`, `site` and each field are there if `by` names them'
      required: [start, end, key, entries, fields, values]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        key: {type: string, nullable: true}
        stream: {$ref: '#/components/schemas/StreamName'}
        site: {type: string, nullable: true, description: Null for the cluster's own entries}
        entries: {type: integer, format: int64}
        credited: {type: integer, format: int64, description: 'The entries of earlier statements that it takes back. Counts and sums are less their values. Absent if there are none'}
        fields: {type: object, additionalProperties: {type: string, nullable: true}}
        values: {$ref: '#/components/schemas/StatementValues'}
    StatementLog:
      type: object
      description: How far a statement has read a log
      required: [origin, version, size, root]
      properties:
        origin: {$ref: '#/components/schemas/Origin'}
        version: {type: integer, format: int64}
        size: {type: integer, format: int64}
        root: {$ref: '#/components/schemas/Hash'}
    StatementPage:
      allOf:
      - $ref: '#/components/schemas/Statement'
      - type: object
        required: [definition, logs, hash, items, erased, more]
        properties:
          definition: {$ref: '#/components/schemas/ViewDefinition'}
          logs: {type: array, items: {$ref: '#/components/schemas/StatementLog'}}
          hash: {$ref: '#/components/schemas/Hash'}
          items: {type: array, items: {$ref: '#/components/schemas/StatementItem'}}
          erased: {type: integer, description: The lines of this page that are gone}
          next: {$ref: '#/components/schemas/Next'}
          more: {type: boolean}
    UnbilledPage:
      type: object
      required: [items, more]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StatementItem'}}
        next: {$ref: '#/components/schemas/Next'}
        more: {type: boolean}
        partial: {type: boolean, description: 'True if the lines leave something out. Only with `partial=true`. In CSV, their status is then `unbilled-partial`'}
        omitted:
          type: object
          description: What the lines of all pages lack, as in totals. Absent unless they are partial
          required: [rejected, conflicts, expired]
          properties:
            rejected: {type: integer, format: int64}
            conflicts: {type: integer, format: int64}
            expired: {type: boolean}
            deadLetters: {type: boolean}
            unknownKey: {type: boolean}
    TotalsFile:
      type: object
      description: A statement file without the view's definition. The opening's receipt has no body
      required: [format, view, period, number, status, key, entries, values, receipts]
      properties:
        format: {type: string, enum: [parley-statement-totals@v1]}
        view: {type: string}
        period: {type: string}
        number: {type: integer}
        status: {type: string, enum: [final, provisional]}
        key: {type: string}
        entries: {type: integer, format: int64}
        credited: {type: integer, format: int64}
        values: {$ref: '#/components/schemas/StatementValues'}
        receipts: {type: object, additionalProperties: {type: string}, description: '`opening`, `line` and, if the statement is final, `seal`'}

    StatementFile:
      type: object
      description: The members before `receipts` are a readable copy of what the opening and the line say. Each receipt is a C2SP tlog-proof with its body
      required: [format, view, period, number, start, end, status, key, entries, values, receipts]
      properties:
        format: {type: string, enum: [parley-statement@v1]}
        view: {type: string}
        period: {type: string}
        number: {type: integer}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        status: {type: string, enum: [final, provisional]}
        key: {type: string}
        entries: {type: integer, format: int64}
        rules of a later release: {type: integer, description: "Only with `credited`. The statement's rules"}
        credited: {type: integer, format: int64, description: 'The entries of earlier statements that it takes back. Counts and sums are less their values. Absent if there are none'}
        values: {$ref: '#/components/schemas/StatementValues'}
        receipts:
          type: object
          required: [opening, line]
          properties:
            opening: {type: string}
            line: {type: string}
            seal: {type: string, description: Only if the statement is final}
        entryReceipts: {type: array, items: {type: string}, description: Only with `entries=true`}
        creditReceipts: {type: array, items: {type: string}, description: 'With `entries=true`, the receipts of the credited entries'}
        correctionReceipts: {type: array, items: {type: string}, description: 'With `corrections=true`, receipts without bodies of the corrections that cause the credits'}
    StreamOrPattern:
      type: string
      description: A stream's name, or a pattern in which `*` is one token and a final `**` all remaining ones
      maxLength: 128
      pattern: ^(([A-Za-z0-9_-]+|[*])[.])*([A-Za-z0-9_-]+|[*][*]?)$
      example: audit.*
    PatternPolicy:
      type: object
      description: The policy of all matching streams that have none of their own
      required: [pattern, erasable]
      properties:
        pattern: {$ref: '#/components/schemas/StreamOrPattern'}
        retention: {$ref: '#/components/schemas/RetentionLimits'}
        hardLimit: {$ref: '#/components/schemas/RetentionLimits'}
        archive: {$ref: '#/components/schemas/RetentionLimits'}
        erasable: {type: boolean}
        correctable: {type: boolean, description: False if it or a pattern forbids corrections; otherwise absent}
        policyFrom: {type: string, description: The wider pattern whose limits apply}
        policyConflict: {type: boolean, description: True if no limits apply because a policy was deleted while another node changed a wider one; otherwise absent}
        lockedBy: {type: string, description: The wider pattern that forbids erasure}
        inherit: {type: boolean, description: False if the pattern exempts its streams from all limits; otherwise absent}
        warnings: {type: array, items: {type: string}, description: 'After a change, names the peers that may not know of it'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
    SinkDefinition:
      type: object
      description: Either `streams` or `view`, and either `webhook` or `sql`. A view goes only with `sql`
      additionalProperties: false
      properties:
        streams: {type: array, items: {$ref: '#/components/schemas/StreamOrPattern'}}
        view: {type: string, description: The view whose fields and values become the table's columns}
        webhook: {$ref: '#/components/schemas/SinkWebhook'}
        sql: {$ref: '#/components/schemas/SinkTable'}
        park: {type: boolean, description: 'Whether an entry that the target refuses is parked. By default, the sink waits at it'}
        start: {type: string, description: '`beginning` (the default), `now` or an RFC 3339 time. It counts only at creation, and is not shown'}
        paused: {type: boolean, description: 'It counts only at creation, and is not shown'}
    SinkWebhook:
      type: object
      description: Callers other than administrators see only `format`, `batch` and the origin of `url`
      required: [url]
      additionalProperties: false
      properties:
        url: {type: string, description: Must begin with a prefix in `parley.sinks.urls`}
        secret: {type: string, description: The name of the file in `parley.sinks.secrets` with the signing secrets. A `PUT` needs it for `json` and `cloudevents`}
        format: {type: string, enum: [json, cloudevents, splunk, elastic], description: '`json` by default'}
        batch: {type: integer, minimum: 1, maximum: 1000, description: 'The most entries in a request; 1 by default. Above 1, a body of `json` or `cloudevents` is an array'}
        headers: {type: object, additionalProperties: {type: string}, description: 'For each extra header, the name of the secret file with its value'}
        timeout: {type: string, description: From 100 ms to 2 minutes; 15 s by default, example: PT15S}
        corrections: {type: boolean, description: 'Whether it also gets the corrections that void or replace entries. Without this field, it waits at a correction'}
    SinkTable:
      type: object
      required: [dataSource, table]
      additionalProperties: false
      properties:
        dataSource: {type: string, description: A name in `parley.sinks.data-sources`}
        schema: {type: string, description: The connection's by default}
        table: {type: string}
    Sink:
      type: object
      required: [name, definition, defined, state, group, lag, parked]
      properties:
        name: {type: string}
        definition: {$ref: '#/components/schemas/SinkDefinition'}
        defined: {$ref: '#/components/schemas/Time'}
        state: {type: string, enum: [running, waiting, paused, failing], description: '`waiting`: no node has taken it yet'}
        node: {type: string, description: The node that delivers now}
        group: {type: string, description: The consumer group that has its cursor}
        start: {type: string, format: date-time, description: Absent if it delivers from the beginning}
        lag: {$ref: '#/components/schemas/GroupLag'}
        parked: {type: integer}
        error: {$ref: '#/components/schemas/SinkFailure'}
        problem: {type: string, description: Why the responding node cannot deliver or erase}
        overrun: {type: string, format: date-time, description: When entries were last found to have expired or been lost before their delivery}
        stoppedAt:
          type: object
          description: The entry that the target has failed to take when it was sent alone
          required: [ref, stream, origin, sequence]
          properties:
            ref: {type: string}
            stream: {type: string}
            origin: {type: string}
            sequence: {type: integer, format: int64}
        skipped: {$ref: '#/components/schemas/SkippedEntries'}
        lost:
          type: object
          description: Present if the log has lost writes that the table has had, as in a restore
          required: [rows, erasures]
          properties:
            rows: {type: integer, format: int64, description: The rows whose entries the log no longer has}
            erasures: {type: boolean, description: Whether the log has lost erasures. The next rewind resets it}
        unverified: {type: boolean, description: 'Present while the table may be wrong, until a check with `repair` has passed'}
        warnings: {type: array, items: {type: string}, description: 'Why the table is unverified, and what to do'}
        warningCodes: {type: array, items: {type: string}, description: The codes of `warnings` in the same order}
    SkippedEntries:
      type: object
      description: Unhandled entries before the start. A group reports those of one rewind in its response, and a sink shows them until a rewind includes them
      required: [entries, exact, oldest]
      properties:
        entries: {type: integer, format: int64}
        exact: {type: boolean, description: False for a lower limit or an estimate}
        oldest: {$ref: '#/components/schemas/Time'}
    SinkParking:
      type: object
      required: [ref]
      properties:
        ref: {type: string, description: The `ref` of the sink's `stoppedAt`}
    SinkFailure:
      type: object
      description: The last delivery that has failed
      required: [message, node, time, since, current]
      properties:
        message: {type: string}
        node: {type: string}
        time: {$ref: '#/components/schemas/Time'}
        since: {type: string, format: date-time, description: The time of the outage's first failure}
        current: {type: boolean, description: False once a delivery has succeeded. `tries` and `retry` are then absent}
        tries: {type: integer, format: int64, description: The failures in a row}
        retry: {type: string, format: date-time, description: When the next try is due}
    SinkList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Sink'}}
    SinkRewind:
      type: object
      required: [start]
      properties:
        start: {type: string, description: '`beginning`, `now` or an RFC 3339 time'}
    SinkCheck:
      type: object
      required: [ok, matching, missing, extra, different, expired, parked, pending, beforeStart]
      properties:
        ok: {type: boolean, description: 'Whether no row is missing, extra or different'}
        matching: {type: integer, format: int64}
        missing: {$ref: '#/components/schemas/SinkFindings'}
        extra: {$ref: '#/components/schemas/SinkFindings'}
        different: {$ref: '#/components/schemas/SinkFindings'}
        expired: {type: integer, format: int64, description: Rows whose entries have expired}
        parked: {type: integer, format: int64, description: Counted entries that are parked}
        pending: {type: integer, format: int64, description: Entries and rows that the sink or this node has yet to reach}
        beforeStart: {type: integer, format: int64, description: Counted entries from before the sink's earliest start}
        unverified: {type: boolean, description: 'Whether the table may be wrong in a way that `ok` does not show'}
        warnings: {type: array, items: {type: string}, description: 'Why the table is unverified, and what to do'}
        warningCodes: {type: array, items: {type: string}, description: The codes of `warnings` in the same order}
    SinkFindings:
      type: object
      required: [count, examples]
      properties:
        count: {type: integer, format: int64}
        examples:
          type: array
          maxItems: 5
          items:
            type: object
            required: [stream]
            properties:
              stream: {type: string}
              origin: {type: string, description: Absent if the log has lost the row's entry}
              sequence: {type: integer, format: int64}
              row: {type: string, description: The row's `_id`}
              columns: {type: array, items: {type: string}, description: Those that differ}
    SinkTestResult:
      type: object
      required: [ok, message, millis]
      properties:
        ok: {type: boolean}
        message: {type: string}
        millis: {type: integer, format: int64}
    SiteName:
      type: string
      description: Not `hq`
      pattern: '^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$'
    SiteRules:
      type: object
      description: What a site may send and receive. In a definition, `{site}` stands for its name
      properties:
        up: {$ref: '#/components/schemas/SiteUp'}
        down: {$ref: '#/components/schemas/SiteDown'}
        quota: {$ref: '#/components/schemas/SiteQuota'}
    SiteUp:
      type: object
      properties:
        streams: {type: array, maxItems: 32, items: {type: string}, description: Names or patterns}
        erasures: {type: boolean, default: true, description: Whether the site's erasures reach its copies at headquarters}
        corrections: {type: boolean, default: false, description: Whether the site may correct the entries that it sends}
    SiteDown:
      type: object
      properties:
        streams: {type: array, maxItems: 32, items: {type: string}, description: Names or patterns}
        registers: {type: array, maxItems: 32, items: {type: string}, description: Prefixes of names}
    SiteQuota:
      type: object
      properties:
        bytesPerDay: {type: integer, format: int64, minimum: 1, default: 1073741824, description: What the site may send on one day in UTC}
    SiteDefinition:
      type: object
      description: Either rules, or `template` alone
      properties:
        template: {$ref: '#/components/schemas/SiteName'}
        up: {$ref: '#/components/schemas/SiteUp'}
        down: {$ref: '#/components/schemas/SiteDown'}
        quota: {$ref: '#/components/schemas/SiteQuota'}
    Site:
      type: object
      description: '`lastContact`, `node`, `lag` and `skewSeconds` are absent until the site has been heard. `gap` is in what goes up'
      required: [name, definition, defined, state, received, erasures]
      properties:
        name: {$ref: '#/components/schemas/SiteName'}
        definition: {$ref: '#/components/schemas/SiteDefinition'}
        defined: {$ref: '#/components/schemas/Time'}
        rules: {$ref: '#/components/schemas/SiteRules'}
        state: {type: string, enum: [invited, connected, failing, forked, paused, offline, revoked], description: '`invited`: its token has not been used. `forked`: its log contradicts what it has sent'}
        token: {type: string, description: 'Only in the first response to the request that issued it. It is never stored, so a repeat with the same Idempotency-Key has none; issue a new one'}
        url: {type: string, description: 'The setting `parley.http.public-url`, for the site''s `parley.link.url`. Only in the responses that can have a token'}
        enrolled: {$ref: '#/components/schemas/Time'}
        lastContact: {$ref: '#/components/schemas/Time'}
        node: {type: string, description: The node that heard it last}
        lag: {$ref: '#/components/schemas/LinkLag'}
        skewSeconds: {type: integer, format: int64, description: How far its clock is ahead; 0 if the clocks nearly agree}
        complete: {type: string, format: date-time, description: All its entries from before this time have arrived}
        listedUntil: {type: string, format: date-time, description: 'How far its manifests reach, by its own clock'}
        omissions: {type: array, items: {$ref: '#/components/schemas/LinkOmission'}, description: 'At most 200 ranges, from its manifests. Absent if there are none'}
        received: {$ref: '#/components/schemas/SiteReceived'}
        erasures: {$ref: '#/components/schemas/SiteErasures'}
        undelivered: {$ref: '#/components/schemas/SiteUndelivered'}
        error: {$ref: '#/components/schemas/LinkFailure'}
        problem: {type: string, description: Why this node cannot serve it. `rules` is then absent}
        forked: {type: array, items: {type: string}, description: The origins of the logs that contradict what it has sent}
        gap: {$ref: '#/components/schemas/LinkGap'}
        downGap: {$ref: '#/components/schemas/LinkGap'}
        lostAtSite: {$ref: '#/components/schemas/LinkGap'}
    SiteReceived:
      type: object
      required: [entries, conflicts, unverified, bytesToday]
      properties:
        entries: {type: integer, format: int64}
        conflicts: {type: integer, format: int64, description: Entries that have the identity of an earlier one and other content}
        unverified: {type: integer, format: int64, description: Entries that were sent or written again and whose earlier copies cannot be looked up. They may be missing or count twice}
        bytesToday: {type: integer, format: int64, description: What counts against the quota}
    SiteErasures:
      type: object
      required: [unconfirmed, spared]
      properties:
        unconfirmed: {type: integer, description: The erasures that the site has not reported as finished}
        since: {type: string, format: date-time, description: The time of the oldest of them}
        spared: {type: integer, format: int64, description: 'Entries that locks or `up.erasures` have kept from erasures, in both directions'}
        bySite: {type: integer, format: int64, description: The copies that the site's erasures have erased here. Absent if there are none}
    SiteUndelivered:
      type: object
      description: The site's entries that never arrived. Absent if there are none
      required: [erased, lost, uncounted]
      properties:
        erased: {type: integer, format: int64, description: Erased before their upload}
        lost: {type: integer, format: int64, description: 'Expired before their upload, or set aside'}
        uncounted: {type: boolean, description: Whether an unknown number of further entries may be missing}
    SiteList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Site'}}
    SiteKey:
      type: object
      required: [signer, key, since]
      properties:
        signer: {type: string, description: 'A node of the site, or a custodian there'}
        key: {$ref: '#/components/schemas/VerifierKey'}
        since: {$ref: '#/components/schemas/Time'}
    SiteKeyList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SiteKey'}}
    SiteTemplate:
      type: object
      required: [name, definition, defined, sites]
      properties:
        name: {$ref: '#/components/schemas/SiteName'}
        definition: {$ref: '#/components/schemas/SiteRules'}
        defined: {$ref: '#/components/schemas/Time'}
        sites: {type: integer, description: How many sites use it}
    SiteTemplateList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SiteTemplate'}}
    SiteConfirmations:
      type: object
      description: 'Which enrolled sites have finished all erasures. They never affect `finished`. Absent if there are none, if the node is not ready, or if the caller may not read all streams and names'
      required: [confirmed, unconfirmed]
      properties:
        confirmed: {type: integer}
        unconfirmed: {type: array, items: {$ref: '#/components/schemas/SiteName'}}
    SiteLink:
      type: object
      description: '`site`, `lastContact` and `rules` are absent until headquarters has been reached'
      required: [url, state, lag, skewSeconds, sent, received]
      properties:
        url: {type: string, description: Of headquarters}
        site: {$ref: '#/components/schemas/SiteName'}
        state: {type: string, enum: [connecting, connected, offline, failing, forked, paused]}
        node: {type: string, description: The node that connects}
        lastContact: {$ref: '#/components/schemas/Time'}
        lag: {$ref: '#/components/schemas/LinkLag'}
        skewSeconds: {type: integer, format: int64, description: How far the site's clock is ahead; 0 if the clocks nearly agree}
        rules: {$ref: '#/components/schemas/SiteRules'}
        error: {$ref: '#/components/schemas/LinkFailure'}
        sent: {$ref: '#/components/schemas/LinkProgress'}
        received: {$ref: '#/components/schemas/LinkProgress'}
        lostAtSite: {$ref: '#/components/schemas/LinkGap'}
        omissions: {type: array, items: {$ref: '#/components/schemas/LinkOmission'}, description: 'At most 200 ranges, from the entries in the database of the site. Absent if there are none'}
        hqCorrections:
          type: object
          description: The voids and replacements that headquarters has made of this site's entries. Absent if that is unknown
          required: [count, since]
          properties:
            count: {type: integer, format: int64}
            latest: {type: string, format: date-time, description: When the last one was made}
            since: {type: string, format: date-time, description: When headquarters began to report them. The count may lack earlier ones}
        warnings: {type: array, items: {type: string}, description: Absent if there are none}
        warningCodes: {type: array, items: {type: string}, description: The code of each warning}
    LinkOmission:
      type: object
      description: Entries that a site has recorded and headquarters lacks. They lie among the sequences `first` to `last` of a log of the site, and were recorded between `from` and `to`
      required: [cause, stream, origin, first, last, entries, from, to, message]
      properties:
        cause: {type: string, enum: [not-taken, not-stored, erased], description: '`not-taken`: the rules leave the stream out. `not-stored`: set aside, or never delivered. `erased`: by headquarters'}
        stream: {type: string}
        origin: {type: string}
        first: {type: integer, format: int64}
        last: {type: integer, format: int64}
        entries: {type: integer, format: int64}
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        message: {type: string}
    LinkProgress:
      type: object
      required: [entries]
      properties:
        entries: {type: integer, format: int64}
        conflicts: {type: integer, format: int64, description: Only in `sent`}
        gap: {$ref: '#/components/schemas/LinkGap'}
    LinkLag:
      type: object
      description: The entries that have yet to go up. Headquarters shows what the site last reported
      required: [entries, seconds]
      properties:
        entries: {type: integer, format: int64}
        seconds: {type: number, description: The age that the oldest has now}
    LinkFailure:
      type: object
      required: [type, message]
      properties:
        type: {type: string, description: '`unreachable`, `site-forked`, `local` for a cause at the site, or the last part of a problem''s type'}
        message: {type: string}
        since: {$ref: '#/components/schemas/Time'}
        entry: {$ref: '#/components/schemas/LinkEntry'}
    LinkEntry:
      type: object
      description: The entry that stops a link, as its sender names it
      required: [origin, sequence]
      properties:
        origin: {type: string}
        sequence: {type: integer, format: int64, minimum: 0}
    LinkGap:
      type: object
      description: Entries that were gone before they could be sent. As `lostAtSite`, those that a site has sent and then lost
      properties:
        time: {type: string, format: date-time, description: When the last were reported}
        latest: {type: string, format: date-time, description: The latest timestamp that they can have}
    EntryOriginal:
      type: object
      description: The entry in another cluster of which this one is a copy
      required: [site, origin, sequence, timestamp]
      properties:
        site: {type: string, description: 'The sender; `hq` at a site'}
        origin: {$ref: '#/components/schemas/Origin'}
        sequence: {type: integer, format: int64}
        timestamp: {$ref: '#/components/schemas/Time'}
        writer: {$ref: '#/components/schemas/EntryText'}
        id: {$ref: '#/components/schemas/EntryText'}
        source: {$ref: '#/components/schemas/EntryText'}
        sourceSequence: {type: integer, format: int64}
    GroupName:
      type: string
      description: The name of a group, a member, a state or a view
      pattern: ^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$
    GroupEpoch:
      type: string
      description: Opaque. Changes when the group is rewound or created again
    Group:
      type: object
      description: '`lag` is only in responses to GET; `members` and `assignments` only in that for one group'
      required: [name, epoch, streams, partitions, start, lease, maxTries, keep, statistics]
      properties:
        name: {type: string}
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        streams: {type: array, items: {type: string}}
        partitions: {type: integer}
        start: {type: string, description: '`beginning` or a time'}
        lease: {type: string}
        maxTries: {type: integer}
        keep: {type: integer}
        lag: {$ref: '#/components/schemas/GroupLag'}
        statistics: {$ref: '#/components/schemas/GroupStatistics'}
        members: {type: array, items: {$ref: '#/components/schemas/GroupMember'}}
        assignments: {type: array, items: {$ref: '#/components/schemas/PartitionAssignment'}}
        overrun: {type: boolean, description: True if a partition is overrun}
        saved: {type: string, format: date-time, description: 'After a load: when the savepoint was saved'}
        warnings: {type: array, items: {type: string}, description: 'After a load: which entries the group may miss'}
        warningCodes: {type: array, items: {type: string}, description: The code of each warning}
        skipped: {$ref: '#/components/schemas/SkippedEntries'}
    GroupPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Group'}}
        next: {$ref: '#/components/schemas/Next'}
    GroupChange:
      type: object
      properties:
        streams: {type: array, items: {type: string}, description: '1 to 64 patterns; `**` by default'}
        partitions: {type: integer, description: 1 to 256; 16 by default}
        start: {type: string, description: '`beginning` (the default), `now` or an RFC 3339 time. Counts only at creation'}
        lease: {type: string, description: A duration of 1 s to 1 h; 15 s by default}
        maxTries: {type: integer, description: 'Tries before an entry is parked, from 1. The default is 2147483647, with which none is parked'}
        keep: {type: integer, description: 'Checkpoints kept for each partition, 1 to 10; 3 by default'}
    GroupRewind:
      type: object
      required: [start]
      properties:
        start: {type: string, description: '`beginning`, `now` or an RFC 3339 time'}
        discardState: {type: boolean, description: Must be true if the group has state}
    GroupLag:
      type: object
      required: [entries, seconds, exact]
      properties:
        entries: {type: integer, format: int64}
        seconds: {type: number, format: double, description: The age of the oldest unprocessed entry}
        exact: {type: boolean, description: 'False if the figures are lower limits, because each request counts about 130,000 further entries, up to 4 million. Also false if they include archived entries below the cut, which are estimated and shared evenly among the partitions'}
    GroupStatistics:
      type: object
      required: [members, moves, checkpoints, meanCheckpointMillis, stateBytes, parked]
      properties:
        members: {type: integer}
        moves: {type: integer, format: int64}
        checkpoints: {type: integer, format: int64}
        meanCheckpointMillis: {type: number, format: double}
        stateBytes: {type: integer, format: int64}
        parked: {type: integer}
        waiting: {type: integer, description: The partitions that wait at an entry that has failed}
    GroupMember:
      type: object
      required: [name, node, expires, partitions]
      properties:
        name: {type: string}
        node: {$ref: '#/components/schemas/NodeId'}
        expires: {$ref: '#/components/schemas/Time'}
        partitions: {type: array, items: {type: integer}}
    PartitionAssignment:
      type: object
      required: [partition, cursor, lag, parked]
      properties:
        partition: {type: integer}
        owner: {type: string, description: The live member that holds it}
        target: {type: string, description: The member that should hold it}
        assigned: {type: string, description: The member that an administrator chose}
        cursor: {type: string}
        lag: {$ref: '#/components/schemas/GroupLag'}
        parked: {type: integer}
        waiting: {$ref: '#/components/schemas/WaitingEntry'}
        checkpoint: {$ref: '#/components/schemas/PartitionCheckpoint'}
        overrun: {type: boolean, description: 'True while its cursor is behind expired entries. If they expired during a load, it stays true until the next load or rewind'}
    WaitingEntry:
      type: object
      description: An entry that has failed, and that its partition has neither parked nor passed
      required: [ref, tries, error, time, origin]
      properties:
        ref: {type: string}
        tries: {type: integer}
        error: {type: string}
        time: {$ref: '#/components/schemas/Time'}
        origin: {$ref: '#/components/schemas/Origin'}
        sequence: {type: integer, format: int64}
        stream: {$ref: '#/components/schemas/StreamName'}
        key: {$ref: '#/components/schemas/EntryText'}
        erased: {$ref: '#/components/schemas/Absence'}
        expired: {$ref: '#/components/schemas/Absence'}
        lost: {$ref: '#/components/schemas/Absence'}
    PartitionOwner:
      type: object
      required: [member]
      properties:
        member: {type: string}
    PartitionMove:
      type: object
      required: [partition, to, bytes, reason]
      properties:
        partition: {type: integer}
        from: {type: string}
        to: {type: string}
        bytes: {type: integer, format: int64, description: Of its states}
        reason: {type: string, description: '`unowned`, `joined`, `left`, `expired`, `assigned` or `balance`'}
        time: {$ref: '#/components/schemas/Time'}
    PartitionMoves:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PartitionMove'}}
    Rebalance:
      type: object
      required: [moves, bytes]
      properties:
        moves: {type: array, items: {$ref: '#/components/schemas/PartitionMove'}}
        bytes: {type: integer, format: int64}
    LeaseRenewal:
      type: object
      properties:
        holding: {type: array, items: {type: integer}, description: 'The partitions that the member still works on. If absent, revoked ones are released at once'}
    Lease:
      type: object
      required: [epoch, lease, maxTries, expires, partitions, revoked, pending, checkpoints, replay, discard]
      properties:
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        lease: {type: string}
        streams: {type: array, items: {type: string}, description: 'The streams of the group. A concurrent creation at another node can replace them'}
        partitionCount: {type: integer, description: How many partitions the group has}
        maxTries: {type: integer}
        expires: {$ref: '#/components/schemas/Time'}
        partitions: {type: array, items: {type: integer}}
        revoked: {type: array, items: {type: integer}, description: 'Checkpoint these, then renew without them in `holding`'}
        pending: {type: array, items: {type: integer}, description: The member gets these once they are released}
        checkpoints: {type: object, additionalProperties: {type: string}, description: 'The `latest` of a restore, for each partition that the member holds'}
        replay: {type: array, items: {$ref: '#/components/schemas/ParkedOrder'}}
        discard: {type: array, items: {$ref: '#/components/schemas/ParkedOrder'}}
        checkpointRequested: {$ref: '#/components/schemas/Time'}
    PollPosition:
      type: object
      description: '`cursors` needs `epoch`'
      properties:
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        cursors: {type: object, additionalProperties: {type: string}, description: 'Read only these partitions, each from its cursor'}
        replay: {type: array, items: {type: string}, description: 'With `cursors`: the refs of entries to deliver again'}
    PollPage:
      type: object
      required: [epoch, items, cursors, replayed, more]
      properties:
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        items: {type: array, items: {$ref: '#/components/schemas/PolledEntry'}}
        cursors: {type: object, additionalProperties: {type: string}, description: By partition}
        replayed: {type: array, items: {type: string}, description: Acknowledge these refs with the cursors}
        more: {type: boolean}
        overrun: {type: boolean, description: True if the poll skipped entries that were cut or that expired during a load}
    PolledEntry:
      allOf:
      - $ref: '#/components/schemas/Entry'
      - type: object
        required: [partition, ref]
        properties:
          partition: {type: integer}
          ref: {type: string, description: Opaque. Names the entry in failures and replays}
          replay: {type: boolean, description: True if the entry was parked}
    Acknowledgement:
      type: object
      description: Needs `cursors` or `replayed`
      required: [epoch]
      properties:
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        cursors: {type: object, additionalProperties: {type: string}, description: By partition}
        replayed: {type: array, items: {type: string}, description: The refs of parked entries that are now processed}
    EntryFailure:
      type: object
      required: [epoch, ref]
      properties:
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        ref: {type: string}
        error: {type: string}
    FailureCount:
      type: object
      required: [tries, parked]
      properties:
        tries: {type: integer}
        parked: {type: boolean}
    ParkedEntry:
      type: object
      required: [ref, partition, tries, error, time, replay, origin]
      properties:
        ref: {type: string}
        partition: {type: integer}
        tries: {type: integer}
        error: {type: string}
        time: {$ref: '#/components/schemas/Time'}
        replay: {type: boolean, description: Whether a replay is pending}
        origin: {$ref: '#/components/schemas/Origin'}
        sequence: {type: integer, format: int64}
        stream: {$ref: '#/components/schemas/StreamName'}
        key: {$ref: '#/components/schemas/EntryText'}
        erased: {$ref: '#/components/schemas/Absence'}
        expired: {$ref: '#/components/schemas/Absence'}
        lost: {$ref: '#/components/schemas/Absence'}
    ParkedPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ParkedEntry'}}
        next: {$ref: '#/components/schemas/Next'}
    ParkedSelection:
      type: object
      description: Either `refs` or `all`
      properties:
        refs: {type: array, items: {type: string}}
        all: {type: boolean}
    ParkedCount:
      type: object
      required: [count]
      properties:
        count: {type: integer}
    ParkedOrder:
      type: object
      required: [partition, ref, tries]
      properties:
        partition: {type: integer}
        ref: {type: string}
        tries: {type: integer}
    ParkedRef:
      type: object
      required: [ref, tries]
      properties:
        ref: {type: string}
        tries: {type: integer}
        error: {type: string}
    RequestedCheckpoint:
      type: object
      required: [checkpointRequested]
      properties:
        checkpointRequested: {$ref: '#/components/schemas/Time'}
    UploadedState:
      type: object
      required: [size]
      properties:
        size: {type: integer, format: int64}
        root: {$ref: '#/components/schemas/Hash'}
    NamedState:
      type: object
      description: An empty state has no root
      required: [name, size]
      properties:
        name: {$ref: '#/components/schemas/GroupName'}
        format: {type: integer, description: The version of its encoding; 1 by default}
        size: {type: integer, format: int64}
        root: {$ref: '#/components/schemas/Hash'}
    PartitionProgress:
      type: object
      required: [epoch, member, cursor]
      properties:
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        member: {type: string}
        cursor: {type: string, description: The cursor that the states reflect}
        states: {type: array, items: {$ref: '#/components/schemas/NamedState'}}
        parked: {type: array, items: {$ref: '#/components/schemas/ParkedRef'}, description: The whole list}
        durationMillis: {type: integer, format: int64}
    PartitionCheckpoint:
      type: object
      required: [id, number, time, member, cursor, bytes, states]
      properties:
        id: {type: string}
        number: {type: integer, format: int64}
        time: {$ref: '#/components/schemas/Time'}
        member: {type: string}
        cursor: {type: string}
        bytes: {type: integer, format: int64}
        states: {type: array, items: {$ref: '#/components/schemas/NamedState'}}
    PartitionCheckpoints:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PartitionCheckpoint'}}
    SkippedCheckpoint:
      type: object
      required: [id, number, reason, detail]
      properties:
        id: {type: string}
        number: {type: integer, format: int64}
        reason: {type: string, description: '`damaged` or `unavailable`'}
        detail: {type: string}
    PartitionRestore:
      type: object
      required: [result, epoch, latest, cursor, parked, skipped, maxStateBytes, maxParked]
      properties:
        result: {type: string, description: '`restored`, `none`, `damaged`, or `unavailable` if the bytes never reached this node'}
        epoch: {$ref: '#/components/schemas/GroupEpoch'}
        latest: {type: string, description: 'The id of the latest checkpoint, even if it was skipped'}
        cursor: {type: string, description: 'That of `checkpoint`, or else the start of the group'}
        checkpoint: {$ref: '#/components/schemas/PartitionCheckpoint'}
        parked: {type: array, items: {$ref: '#/components/schemas/ParkedRef'}}
        skipped: {type: array, items: {$ref: '#/components/schemas/SkippedCheckpoint'}}
        maxStateBytes: {type: integer, format: int64}
        maxParked: {type: integer}
    VerifierKey:
      type: string
      description: A public key as in C2SP signed-note, `name+id+base64`
    SignedLog:
      type: object
      description: A log and its latest signed head
      required: [origin, name, vkey, size, root, signer, role, witnesses, unsigned]
      properties:
        origin: {$ref: '#/components/schemas/Origin'}
        name: {type: string, description: The first line of its heads}
        vkey: {$ref: '#/components/schemas/VerifierKey'}
        size: {type: integer, format: int64, description: The entries that the head covers}
        root: {$ref: '#/components/schemas/Hash'}
        signer: {$ref: '#/components/schemas/NodeId'}
        role: {type: string, enum: [writer, custodian], description: A custodian vouches only that it holds the log}
        witnesses: {type: array, items: {type: string}, description: The key names of the cosigners}
        unsigned: {type: integer, format: int64, description: The entries that this node has beyond the head}
        firstIndex: {type: integer, format: int64, description: The first entry in this node or its archive; retention has cut the earlier ones}
    SignedLogPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SignedLog'}}
        next: {$ref: '#/components/schemas/Next'}
    PublicKeys:
      type: object
      required: [items, witnesses]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/NodeKeys'}}
        witnesses: {type: array, items: {$ref: '#/components/schemas/OutsideWitness'}}
    NodeKeys:
      type: object
      required: [node, log, witness, current]
      properties:
        node: {$ref: '#/components/schemas/NodeId'}
        log: {$ref: '#/components/schemas/VerifierKey'}
        witness: {$ref: '#/components/schemas/VerifierKey'}
        current: {type: boolean, description: False once the node has other keys}
    OutsideWitness:
      type: object
      required: [vkey, url, pendingLogs]
      properties:
        vkey: {$ref: '#/components/schemas/VerifierKey'}
        url: {type: string, format: uri}
        lastSuccess: {$ref: '#/components/schemas/Time'}
        error: {type: string, description: Why submitting to it fails}
        pendingLogs: {type: integer, description: The logs whose latest head it has yet to cosign}
    Evidence:
      type: object
      required: [origin, kind, peer, time, detail, heads, size, foundRoot, proof]
      properties:
        origin: {$ref: '#/components/schemas/Origin'}
        kind:
          type: string
          enum: [fork, relay, withdrawn]
          description: '`fork`: the peer holds another history. `relay`: it sent entries that contradict a head, and they were refused. `withdrawn`: this node no longer has entries that a head covers'
        peer: {$ref: '#/components/schemas/NodeId'}
        time: {$ref: '#/components/schemas/Time'}
        detail: {type: string}
        heads: {type: array, items: {type: string}, description: 'The signed head, then one of the other history if there is one'}
        size: {type: integer, format: int64, description: The size at which the other history has `foundRoot`}
        foundRoot: {$ref: '#/components/schemas/Hash'}
        proof: {type: array, items: {$ref: '#/components/schemas/Hash'}, description: The consistency proof from `foundRoot` to the second head}
    EvidenceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Evidence'}}
    ForkList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Fork'}}
    Fork:
      type: object
      required: [origin, peer, commonVersion, version, peerVersion, entries, cells, writes]
      properties:
        origin: {$ref: '#/components/schemas/Origin'}
        peer: {$ref: '#/components/schemas/NodeId'}
        commonVersion: {type: integer, format: int64, description: The sides agree up to this version}
        version: {type: integer, format: int64}
        peerVersion: {type: integer, format: int64}
        entries: {type: integer, format: int64, description: The entries that only this side has}
        cells: {type: integer, format: int64, description: Its other writes}
        warnings: {type: array, items: {type: string}, description: 'Present if entries without an id, or corrections, are copied a second time'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
        writes:
          type: object
          required: [items]
          properties:
            items: {type: array, items: {$ref: '#/components/schemas/ForkedWrite'}}
            next: {$ref: '#/components/schemas/Next'}
    ForkedWrite:
      type: object
      description: An entry has `sequence` and `stream`, any other write a `name`. A counter has both sides' shares and, if known, the `amount` that this side added
      required: [version, time, kind, action]
      properties:
        version: {type: integer, format: int64}
        time: {$ref: '#/components/schemas/Time'}
        kind: {type: string, enum: [entry, counter, register, maximum, user, checkpoint, group, retention, erasure, definition, record, set, map]}
        action: {type: string, enum: [rewrite, superseded, drop, needs-amount], description: What a resolution would do with it}
        sequence: {type: integer, format: int64}
        stream: {$ref: '#/components/schemas/StreamName'}
        name: {type: string}
        share: {$ref: '#/components/schemas/ForkedShare'}
        peerShare: {$ref: '#/components/schemas/ForkedShare'}
        amount: {$ref: '#/components/schemas/ForkedShare'}
        deleted: {type: boolean, description: True for a deletion or a reset}
    ForkedShare:
      type: object
      required: [increments, decrements]
      properties:
        increments: {type: integer, format: int64}
        decrements: {type: integer, format: int64}
    ForkResolution:
      type: object
      description: '`peer` is the node whose side is kept. It is required with `discard`, or if at least half of the peers have this side'
      additionalProperties: false
      properties:
        peer: {$ref: '#/components/schemas/NodeId'}
        discard: {type: boolean, default: false, description: Drops this side without copies}
        readers: {type: string, enum: [none, this-side, both-sides], default: this-side, description: 'Which consumers may have read this side, and so which cursors are refused afterwards'}
        amounts:
          type: array
          description: What this side added to the counters listed as `needs-amount`
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name: {type: string}
              increments: {type: integer, format: int64, minimum: 0}
              decrements: {type: integer, format: int64, minimum: 0}
    ResolvedFork:
      type: object
      required: [origin, peer, entries, cells]
      properties:
        origin: {$ref: '#/components/schemas/Origin'}
        peer: {$ref: '#/components/schemas/NodeId'}
        entries: {type: integer, format: int64, description: The entries that were written again}
        cells: {type: integer, format: int64, description: The other writes that were}
        warnings: {type: array, items: {type: string}, description: 'Present if entries without an id, or corrections, are copied a second time'}
        warningCodes: {type: array, items: {type: string}, description: 'The stable code of each warning, in the same order'}
  securitySchemes:
    password:
      type: http
      scheme: basic
      description: A user of this node or of the cluster
    token:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: A token from `POST /tokens`, or a JWT of the issuer that this node is configured to trust
    site:
      type: apiKey
      in: header
      name: Authorization
      description: Used only by sites. `Parley-Site`, a space, and the site's token or credential. It opens no other route
  responses:
    Unauthenticated:
      description: '`unauthenticated`: there are no credentials, or they are not right. WWW-Authenticate lists the accepted schemes.'
      headers:
        WWW-Authenticate:
          schema:
            type: string
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Forbidden:
      description: '`forbidden`: the roles or rights of the caller do not allow this call. The response names what is missing. `tls-required`: the connection
        is neither encrypted nor of this machine or a proxy.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Misdirected:
      description: '`misdirected`: Host is not one of this server''s names. `wrong-node`: Parley-Target names another node.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    TooManyRequests:
      description: '`too-many-requests`: too many passwords were wrong before, and this one was not checked; or the caller has
        more calls open, or has made more in a second, than the limit allows. Retry-After says when to try again.'
      headers:
        Retry-After:
          description: Seconds
          schema:
            type: integer
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    LimitReached:
      description: '`limit-reached`: a storage limit is reached. The answer names the limit, the current use and the setting. You can still replace and delete existing data, and writes from other nodes still arrive.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    InvalidRequest:
      description: '`invalid-request`: something in the path, query, headers or fields is not allowed, unknown fields
        and query parameters among it. `serialisation`: the bytes are not what they claim to be, such as malformed JSON or UTF-8, or a duplicate JSON key.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    NotFound:
      description: '`unknown-name`: nothing of this name is known at this node. `node-not-registered`: the node
        is not a peer here, not one that the checkpoint expects, or has not submitted yet. `no-such-path`.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    NotAcceptable:
      description: '`not-acceptable`: Accept allows none of the media types that this call answers with; nothing has happened. `application/problem+json` alone excludes nothing.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Conflict:
      description: '`merge-conflict`: the Idempotency-Key was used for another request, an identity is known with other content, a sum would leave its range,
        Parley keeps this counter or register itself, a different checkpoint or state already has this name, or a removed peer has unsent writes.
        `confirmation-required`: the change would lose what `loss` says; repeat with `confirm=true`.
        A write to a set or map also gets it if too many values would stay. `below-floor`: a decrement would take the counter below `atLeast`.
        `stale-state`: the checkpoint is not open any more, or not complete yet, or the logical time is behind that
        of the node''s last complete one, or the number in Parley-Lane is below the lane''s last. `unknown-lane`: the node does not know the lane.
        `deadline-missed`: the writes cannot get timestamps by the Parley-Deadline. `no-failover`, in an item of a batch: this attempt cannot apply the line.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    GroupConflict:
      description: '`stale-epoch`: the group was rewound or created again. `not-owner`: the member is not live, or does not hold the partition. `unhandled-correction`: the next entry is a correction.
        `state-missing`: this node does not keep a state with that root; upload it again. `merge-conflict`: the request contradicts the group''s settings or state, or the group belongs to a sink.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    SinkConflict:
      description: '`merge-conflict`: the streams, view or table would change, the table or the group''s name is taken, an entry cannot be set aside,
        or the Idempotency-Key was used for another request. `stale-epoch`: the sink was created again during the request. `confirmation-required`: a sink with a table is deleted, or a new sink reads a stream with a hard limit, without `confirm=true`.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    SiteConflict:
      description: '`merge-conflict`: this node is part of a site and cannot have sites, the site is not forked or cannot be served, the entry is not the one that is refused, the template is in use,
        or the Idempotency-Key was used for another request. `confirmation-required`: a stream with a hard limit would begin to go down, without `confirm=true`.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Incomplete:
      description: '`incomplete`: the result would leave something out, as `omission` says. To accept that, repeat the request with `partial=true`.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    ClosingConflict:
      description: '`incomplete`: the statement would leave out what `omission` says. `period-open`: the period has not ended. `period-waiting`: the nodes and sites in `missing` have not reported. `merge-conflict`: no statement can follow the view''s others.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    BackupConflict:
      description: '`backup-running`: wait for the backup `name`. `backup-unavailable`: the folder is not set, missing or read-only, or the database is not H2.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    RetentionConflict:
      description: '`confirmation-required`: the policy would drop `entries` and `bytes` at once; repeat with `confirm=true`. An erasure gets it if it would harm a bill or a total, or take statement lines or mentions. `incomplete`: data may remain after the erasure, as `omission` says; repeat with `partial=true`. `erasure-forbidden`: the stream forbids erasure permanently. `no-archive`: `parley.archive.url` is not set.
        `merge-conflict`: the Idempotency-Key was used for another request.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Gone:
      description: '`erased`, `expired` or `lost`: the entry has no body; `entry` has its header. `expired` with `firstSequence`: retention has cut this part of the log.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    UnhandledCorrection:
      description: '`unhandled-correction`: the next entry is a correction. Send `changes` or `corrections`.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    CursorExpired:
      description: '`cursor-expired`: entries after the cursor have expired or were lost. `cursor-forked`: the cursor may have passed the given-up side of a fork. Continue with `first`, or poll a group with `partial`.'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    PreconditionFailed:
      description: '`precondition-failed`: what is stored is not what was expected, at this node.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    RangeNotSatisfiable:
      description: '`range-not-satisfiable`: the state has none of the bytes that were asked for.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
      headers:
        Content-Range:
          description: '`bytes */` and the size'
          schema:
            type: string
        Accept-Ranges:
          schema:
            type: string
            enum:
            - bytes
    VerificationFailed:
      description: '`checkpoint-verification-failed`: bytes do not have the hash that they should; both are named.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    TooLarge:
      description: '`too-large`: the body is over its limit; it was refused while it was read.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    UnsupportedMediaType:
      description: '`unsupported-media-type`: the Content-Type is malformed or not one that this path takes; or, with Accept-Encoding,
        the body has a Content-Encoding that it does not take.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    Internal:
      description: '`internal`: an unexpected failure; the node''s log says more. `unconfirmed`: the outcome of a write is unknown; repeat it only at this node, with its Idempotency-Key.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
    PendingAppendResult:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/AppendResult'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingCloudEventResult:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/CloudEventResult'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingCounter:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Counter'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingBatchAnswers:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/BatchAnswers'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingMaximum:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Maximum'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingRegisterWrite:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/RegisterWrite'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingCheckpoint:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/Checkpoint'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingCheckpointPolicy:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/CheckpointPolicy'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingCheckpointEnd:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/CheckpointEnd'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    PendingSubmittedState:
      description: Written, but on fewer nodes than `Parley-Nodes` asked for before the timeout. It keeps replicating
      content:
        application/json:
          schema:
            $ref: '#/components/schemas/SubmittedState'
      headers:
        Parley-Cursor:
          $ref: '#/components/headers/Parley-Cursor'
        Parley-Served-By:
          $ref: '#/components/headers/Parley-Served-By'
        Parley-Nodes:
          $ref: '#/components/headers/Parley-Nodes'
    Unavailable:
      description: '`replication`: this node cannot do it now, nothing has changed, it is safe to try again. `behind`: it lacks what `Parley-Cursor` or the feed''s cursor names, is still fetching a payload, or a view has not reached the end of the log. `archive-unavailable`: it cannot read the archive that `detail` names. `not-signed`: it does not have the signed head, cosignatures or keys yet.'
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
      headers:
        Retry-After:
          description: Seconds
          schema:
            type: integer
  parameters:
    confirm: {name: confirm, in: query, description: 'Accepts what the change would lose. Without it, a harmful change gets 409 `confirmation-required`', schema: {type: boolean}}
    checkpointSeries:
      name: series
      in: query
      description: 'Default: the checkpoints without a series'
      schema:
        $ref: '#/components/schemas/CheckpointSeries'
    corrections:
      name: corrections
      in: query
      description: Whether to include the entries that void or replace events
      schema: {type: boolean, default: false}
    consumedCorrections:
      name: corrections
      in: query
      description: Whether to include the entries that void or replace events. Without it and without `changes`, a page ends before such an entry, and the next read gets `unhandled-correction`. CSV leaves them out
      schema: {type: boolean}
    partialRead:
      name: partial
      in: query
      description: Whether to go on if unread entries have expired or were lost, and get their headers. Otherwise a page ends before such an entry, and the next read gets `cursor-expired`
      schema: {type: boolean, default: false}
    changes:
      name: changes
      in: query
      description: Whether corrections and conflicts come with their `changes`, so that a consumer's sums can follow a view's. Only for JSON. A poll needs `cursors` with it, and gets an item for each partition that an entry affects
      schema: {type: boolean, default: false}
    limit:
      name: limit
      in: query
      description: The maximum number of items; fewer where they are large
      schema:
        type: integer
        minimum: 1
        maximum: 1000
        default: 100
    after:
      name: after
      in: query
      description: '`next` of the answer before; default: from the beginning'
      schema:
        type: string
    nodes:
      name: Parley-Nodes
      in: header
      description: 'How many nodes must have the write before it is answered: a number, `majority` or `all`. After 10 s, or as long as `Prefer: wait=` says, up to 25,
        the answer is 202, and the same header in the answer names the nodes that have it'
      schema:
        type: string
        pattern: ^([1-9][0-9]{0,3}|[Mm][Aa][Jj][Oo][Rr][Ii][Tt][Yy]|[Aa][Ll][Ll])$
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: The same key at the same node gives the first answer again, also after a restart, for a day
      schema:
        type: string
        pattern: ^[!-~]{1,255}$
    lane:
      name: Parley-Lane
      in: header
      description: '`ID/NUMBER`, in place of an Idempotency-Key. The id is random, and the numbers rise from 1. The node keeps only the last number''s response, for a day, and gives it again to the same request.
        It refuses a lower number with 409 `stale-state`, and a number above 1 in a lane that it does not know with 409 `unknown-lane`'
      schema:
        type: string
        pattern: ^[A-Za-z0-9_-]{1,64}/[1-9][0-9]{0,17}$
    target:
      name: Parley-Target
      in: header
      description: A node id or an origin. Any other node refuses the request with 421 (`wrong-node`). Every route takes it
      schema:
        type: string
    cursor:
      name: Parley-Cursor
      in: header
      description: The same header of an earlier response, from any node. The node waits up to 2 s to catch up with it, and otherwise responds 503 (`behind`)
      schema:
        type: string
    prefer:
      name: Prefer
      in: header
      description: '`wait=5`: how many seconds to wait for `Parley-Nodes`; 10 by default, at most 25. `return=minimal`: in a batch, the write of a register responds only with `stamp` and `droppedExpiry`'
      schema:
        type: string
    scope:
      name: scope
      in: query
      description: 'Default: the scope that the user already has, and `node` for a new one'
      schema:
        $ref: '#/components/schemas/UserScope'
    group: {name: group, in: path, required: true, schema: {$ref: '#/components/schemas/GroupName'}}
    member: {name: member, in: path, required: true, schema: {$ref: '#/components/schemas/GroupName'}}
    partition: {name: partition, in: path, required: true, schema: {type: integer, minimum: 0}}
    origin: {name: origin, in: path, required: true, schema: {$ref: '#/components/schemas/Origin'}}
    tileIndex:
      name: index
      in: path
      required: true
      description: As in C2SP tlog-tiles, with plain slashes. `005` is tile 5, and `x001/234.p/7` the first 7 items of tile 1,234
      schema: {type: string}
    streamName:
      name: stream
      in: path
      required: true
      schema:
        $ref: '#/components/schemas/StreamName'
    streams:
      name: stream
      in: query
      description: Only streams that match one of these patterns. `*` is one token between dots, and a final `**` all remaining ones
      schema:
        type: array
        items:
          type: string
    key:
      name: key
      in: query
      description: Only entries with this key
      schema:
        $ref: '#/components/schemas/EntryText'
    # Not `date-time`: Python's generated client writes its offset without the colon.
    from:
      name: from
      in: query
      description: Only entries at or after this RFC 3339 time
      schema:
        type: string
    to:
      name: to
      in: query
      description: Only entries before this RFC 3339 time
      schema:
        type: string
    entryKey:
      name: Parley-Key
      in: header
      description: The entry's key. Percent-encoded UTF-8, up to 512 characters
      schema:
        type: string
    entryId:
      name: Parley-Id
      in: header
      description: 'Makes a repeat in this stream a duplicate, at any node. Encoded as Parley-Key. Lines get this id with `#1`, `#2` and so on'
      schema:
        type: string
    source:
      name: Parley-Source
      in: header
      description: The producer, with Parley-Source-Sequence or Parley-Id. Encoded as Parley-Key
      schema:
        type: string
    sourceSequence:
      name: Parley-Source-Sequence
      in: header
      description: Makes a repeat from this source a duplicate, at any node. Lines are numbered from it. Not with Parley-Id
      schema:
        type: integer
        format: int64
        minimum: 1
    view: {name: view, in: path, required: true, schema: {$ref: '#/components/schemas/GroupName'}}
    sink: {name: sink, in: path, required: true, description: At most 100 characters, schema: {$ref: '#/components/schemas/GroupName'}}
    site: {name: site, in: path, required: true, schema: {$ref: '#/components/schemas/SiteName'}}
    template: {name: template, in: path, required: true, schema: {$ref: '#/components/schemas/SiteName'}}
    viewSite: {name: site, in: query, description: Only entries from this site, schema: {type: string}}
    lineMissing: {name: missing, in: query, description: Only entries that came from no site, schema: {type: string, enum: [site]}}
    period: {name: period, in: path, required: true, description: 'Such as `2027-01-05`, `2027-W01`, `2027-01` or `2027-Q1`', schema: {type: string}}
    statementNumber: {name: number, in: path, required: true, schema: {type: integer, minimum: 1}}
    lineBy: {name: by, in: query, description: 'Splits each key further: `stream`, `site` and names of fields, separated by commas', schema: {type: string}}
    lineLimit: {name: limit, in: query, description: 'The maximum number of keys in a page; 1,000 by default', schema: {type: integer, minimum: 1, maximum: 10000}}
    eventFrom: {name: from, in: query, description: Only events at or after this time. A date or a local time is in the view's time zone, schema: {type: string}}
    eventTo: {name: to, in: query, description: Only events before this time, schema: {type: string}}
    viewFilter: {name: filter, in: query, description: 'Only entries for which this formula is true. Its names are the view''s fields, an entry''s own values, `key`, `stream` and `site`', schema: {type: string, maxLength: 4096, example: "item like 'MUG%' and revenue < 0"}}
    words: {name: q, in: query, description: 'Only entries whose texts have all these words, "phrases" and prefixes*, and none that has a minus sign in front', schema: {type: string, maxLength: 512}}
    viewKey: {name: key, in: query, description: Only entries with this key in the view, schema: {type: string}}
    missing: {name: missing, in: query, description: 'Only entries without these: `key`, `site` and names of fields, separated by commas', schema: {type: string}}
    partial: {name: partial, in: query, description: 'Answers from what the view has read so far, and accepts totals that leave something out. With CSV only for totals', schema: {type: boolean}}
    acceptsOmissions: {name: partial, in: query, description: 'Accepts a result that leaves out rejected, conflicting or lost entries, or dead letters', schema: {type: boolean}}
    raw: {name: raw, in: query, description: 'Only with CSV. For programs: no apostrophe before or within a text, and no byte order mark', schema: {type: boolean}}
    separator: {name: separator, in: query, description: 'Only with CSV; a comma by default. With semicolons, numbers have a decimal comma', schema: {type: string, enum: [comma, semicolon, tab]}}
    streamOrPattern: {name: stream, in: path, required: true, schema: {$ref: '#/components/schemas/StreamOrPattern'}}
    collection:
      name: name
      in: path
      required: true
      description: The set or map. Percent-encoded UTF-8 without control characters, up to 200 characters of Unicode
      schema: {type: string, minLength: 1, maxLength: 200}
    setMember:
      name: member
      in: path
      required: true
      description: Encoded like the name. The two may have 399 UTF-16 units together
      schema: {type: string, minLength: 1, maxLength: 200}
    mapKey:
      name: key
      in: path
      required: true
      description: Encoded like the name. The two may have 399 UTF-16 units together
      schema: {type: string, minLength: 1, maxLength: 200}
    elementIfMatch:
      name: If-Match
      in: header
      description: '`*` or versions in double quotes; checked against this node''s replica alone'
      schema: {type: string}
    elementIfNoneMatch:
      name: If-None-Match
      in: header
      description: '`*`: only if it does not exist at this node; or versions in double quotes: only if it has none of them'
      schema: {type: string}
    replaces:
      name: Parley-Replaces
      in: header
      description: The version that the caller has read, with or without double quotes. Only its values are replaced. A node that has yet to receive them responds with 503. A write that would leave more than 16 values gets 409
      schema: {type: string}
    elementExpires:
      name: Parley-Expires
      in: header
      description: When this value or add expires on all nodes, as a duration, an RFC 3339 time or an HTTP date. Without it, it never does
      schema: {type: string}
  headers:
    Parley-Values:
      description: How many values the member or entry has at this node. Absent if the caller may not read it
      schema:
        type: integer
    Parley-Cursor:
      description: Covers what the body shows. Send it with a later request to read your own writes on any node
      schema:
        type: string
    Parley-Time:
      description: The node's time in microseconds since 1970, and no earlier than any write that it has
      schema:
        type: string
    Parley-Served-By:
      description: The origin of the node that responds
      schema:
        type: string
    Parley-Nodes:
      description: The nodes that have committed the write, if the request had this header
      schema:
        type: string
    Parley-Expires:
      description: When the value expires, if it does. A read of such a value has the Cache-Control `no-cache`
      schema:
        $ref: '#/components/schemas/Time'
    Parley-Next:
      description: With a CloudEvents batch, the page's `next`
      schema:
        type: string
    Parley-More:
      description: With a CloudEvents batch, the page's `more`
      schema:
        type: boolean
