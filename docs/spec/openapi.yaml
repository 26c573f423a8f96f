openapi: 3.1.0
info:
  title: Kalpis server
  version: "1"
  description: |
    The API with which organisers hold elections. The console uses nothing else.

    - Every request needs `Authorization: Bearer TOKEN` unless it says otherwise. A missing,
      expired or revoked token gets 401. Another organiser's election gets 404, exactly like one
      that does not exist.
    - Each election has a *revision*, which every response about it carries as `ETag`. It grows with
      each change by an organiser, and not with votes or time. A change must quote it in `If-Match`:
      428 if it is missing, 412 if it is stale. So a retry or a second organiser never repeats an
      order.
    - Sentences follow `Accept-Language` (en, de, fr, es). Programs should read `code`.
    - 400 is malformed JSON, 422 a value that is refused, 409 a request that does not fit the
      election's phase, 413 a body that is too long, 403 a quota, and 429 or 503 a reason to try
      again later.
    - Times are seconds since 1970, except in a draft. Rows count from 1, as in a spreadsheet.
    - Clients poll, and ignore keys that they do not know.
servers:
  - url: /api/v1
security:
  - token: []

paths:
  /instance:
    get:
      operationId: getInstance
      summary: Which server answers, and which client it sees
      security: []
      parameters:
        - {name: nonce, in: query, schema: {type: string}, description: From another copy.}
        - {name: mac, in: query, schema: {type: string}, description: The nonce's MAC.}
      responses:
        "200":
          description: The setup and the status use this to test the DNS and the proxy.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Instance"}}
        default: {$ref: "#/components/responses/Error"}
  /login:
    post:
      operationId: requestLogin
      summary: Mail a login link, as plain text
      description: >-
        The answer is the same whether or not the address may log in. The link is
        `CONSOLE/#login=SECRET`, and works once, for 15 minutes.
      security: []
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Login"}}
      responses:
        "202":
          description: A link is on its way if the address may log in.
        default: {$ref: "#/components/responses/Error"}
  /session:
    post:
      operationId: openSession
      summary: Exchange a link's secret for a token that lasts 24 hours
      security: []
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Link"}}
      responses:
        "201":
          description: The token. The server keeps only its hash.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Session"}}
        default: {$ref: "#/components/responses/Error"}
    delete:
      operationId: closeSession
      summary: Revoke the token of this request
      responses:
        "204":
          description: Logged out.
        default: {$ref: "#/components/responses/Error"}
  /nomination:
    get:
      operationId: getNominationPage
      summary: A member's nominations and requests
      security: [member: []]
      responses:
        "200":
          description: What this member may see.
          content:
            application/json: {schema: {$ref: "#/components/schemas/NominationPage"}}
        default: {$ref: "#/components/responses/Error"}
    post:
      operationId: nominate
      summary: Stand, withdraw, propose or support
      security: [member: []]
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/NominationAction"}}
      responses:
        "200":
          description: What this member may see.
          content:
            application/json: {schema: {$ref: "#/components/schemas/NominationPage"}}
        default: {$ref: "#/components/responses/Error"}
  /nomination/photograph:
    put:
      operationId: uploadOwnPhotograph
      summary: A candidate's JPEG or PNG file, of at most 1 MiB
      security: [member: []]
      parameters:
        - {name: post, in: query, schema: {$ref: "#/components/schemas/Post"}}
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        "200":
          description: What this member may see.
          content:
            application/json: {schema: {$ref: "#/components/schemas/NominationPage"}}
        default: {$ref: "#/components/responses/Error"}
  /server:
    get:
      operationId: getServer
      summary: The caller, the operator and the limits
      responses:
        "200":
          description: What this server offers.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Server"}}
        default: {$ref: "#/components/responses/Error"}
  /elections:
    get:
      operationId: listElections
      summary: The caller's elections, newest first
      responses:
        "200":
          description: The list.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ElectionList"}}
        default: {$ref: "#/components/responses/Error"}
    post:
      operationId: createElection
      summary: Create a draft
      description: >-
        A copy has the questions, the rules and any undeleted message and member list, but no keys
        or dates.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/NewElection"}}
      responses:
        "201":
          description: The new draft.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: getElection
      summary: The draft, its problems and the state
      responses:
        "200":
          description: The election.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
    delete:
      operationId: discardDraft
      summary: Delete a draft that was never started
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "204":
          description: Deleted.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/name:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: setName
      summary: Choose the host name, before the start
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Name"}}
      responses:
        "200":
          description: The election.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/organisers:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: setOrganisers
      summary: Replace the list of organisers
      description: >-
        They can all log in and do everything with this election. The list must include the caller.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Organisers"}}
      responses:
        "200":
          description: The election.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/tellers:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: setTellers
      summary: Replace the list of tellers
      description: >-
        They can read `state.paper`, and give `find-members` and `check-in`. Anything else gets 403
        with the code `role`. A meeting has no tellers.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Tellers"}}
      responses:
        "200":
          description: The election.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/draft:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: putDraft
      summary: Save the draft
      description: >-
        An unfinished or mistaken draft is saved too, and its mistakes come back in `problems`. Only
        a draft that does not fit the schema is refused.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/AnyDraft"}}
      responses:
        "200":
          description: The election.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/files/members:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: uploadMembers
      summary: Upload or paste the member list
      description: >-
        Excel, OpenDocument, CSV or pasted rows. It replaces the list and all decisions about it.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
        - name: name
          in: query
          description: The file's name, which is only shown.
          schema: {type: string, maxLength: 200}
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        "200":
          description: How the list was read.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Findings"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/files/form:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: uploadForm
      summary: Describe the ballot with the spreadsheet form
      description: >-
        While there is a form, the draft's questions and quorum are not used.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
        - name: name
          in: query
          description: The file's name, which is only shown.
          schema: {type: string, maxLength: 200}
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        "200":
          description: The election.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
    delete:
      operationId: removeForm
      summary: Go back to the draft's questions
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "200":
          description: The election.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Election"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/files/logo:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: uploadLogo
      summary: Upload a logo, as JPEG or PNG
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        "200":
          description: The picture, encoded again without metadata. Put its hash into the draft.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Picture"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/files/photograph:
    parameters:
      - $ref: "#/components/parameters/Id"
    put:
      operationId: uploadPhotograph
      summary: Upload a photograph, as JPEG or PNG, to be cropped to a square
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        "200":
          description: The picture, encoded again without metadata. Put its hash into the draft.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Picture"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/pictures/{sha256}:
    parameters:
      - $ref: "#/components/parameters/Id"
      - {name: sha256, in: path, required: true, schema: {type: string}}
    get:
      operationId: getPicture
      summary: An uploaded picture, as voters get it
      responses:
        "200":
          description: A logo is a PNG file, and a photograph a JPEG file.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            "*/*": {schema: {type: string, format: binary}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/findings:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: getFindings
      summary: How the member list was read
      responses:
        "200":
          description: The columns, the doubts and the totals.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Findings"}}
        default: {$ref: "#/components/responses/Error"}
    put:
      operationId: putDecisions
      summary: Choose columns and decide about rows
      description: >-
        The list is read again with these decisions, which replace all earlier ones.
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Decisions"}}
      responses:
        "200":
          description: How the list is read now.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Findings"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/rows:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: listRows
      summary: Every row of the uploaded list, with what became of it
      description: Empty rows are counted in `totals`, but not listed. After the start, 409.
      parameters:
        - {name: fate, in: query, schema: {$ref: "#/components/schemas/Fate"}}
        - name: access
          in: query
          description: Only the members who get their ballot in this way.
          schema: {type: string, enum: [sign-in, link, letter]}
        - name: doubt
          in: query
          description: Only the rows of this entry of `doubts`, counted from 0.
          schema: {type: integer, minimum: 0}
        - $ref: "#/components/parameters/Offset"
      responses:
        "200":
          description: Up to 200 rows.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Rows"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/nominations:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: listNominations
      summary: The call, the nominations and the proposals
      responses:
        "200":
          description: Members change these without changing the revision.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Nominations"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/nominations/{nomination}:
    parameters:
      - $ref: "#/components/parameters/Id"
      - {name: nomination, in: path, required: true, schema: {type: integer, minimum: 1}}
    get:
      operationId: getNominationPictures
      summary: A nomination's photographs
      responses:
        "200":
          description: The one that was sent, and the one on the ballot.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Pictures"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/copy-members:
    parameters:
      - $ref: "#/components/parameters/Id"
    post:
      operationId: copyMembers
      summary: Take the member list of another of the caller's elections
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Source"}}
      responses:
        "200":
          description: How the list was read.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Findings"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/members:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: searchMembers
      summary: Search the members
      parameters:
        - name: q
          in: query
          description: Words that each occur in the name, address, member number or identifier.
          schema: {type: string, maxLength: 200}
        - {name: delivery, in: query, schema: {$ref: "#/components/schemas/Delivery"}}
        - $ref: "#/components/parameters/Offset"
      responses:
        "200":
          description: Up to 50 members.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Members"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/preview:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: getPreview
      summary: The mail that members will get
      responses:
        "200":
          description: The mail, with a link that cannot vote.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Preview"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/orders:
    parameters:
      - $ref: "#/components/parameters/Id"
    post:
      operationId: giveOrder
      summary: Start the election, or act on it
      parameters:
        - $ref: "#/components/parameters/IfMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              anyOf:
                - $ref: "#/components/schemas/Order"
                - $ref: "#/components/schemas/MeetingOrder"
      responses:
        "202":
          description: The order is stored, and will be carried out.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/Receipt"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/downloads/{file}:
    parameters:
      - $ref: "#/components/parameters/Id"
      - name: file
        in: path
        required: true
        schema:
          type: string
          examples: [form.xlsx, letters.pdf, report.pdf, result.csv, result.zip, election.kalpis,
                     cards.pdf, sign-in.pdf, minutes.pdf, minutes.txt, voted.csv, paper-ballot.pdf]
    get:
      operationId: download
      summary: A file that `downloads` or an Outcome's `rankings` names
      description: >-
        `letters.pdf` is deleted an hour after its first download. With nominations there are also
        `nominations.csv` and, during the call, `call.pdf` for members without an address.
      responses:
        "200":
          description: The file, as an attachment.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            "*/*": {schema: {type: string, format: binary}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/cards/{member}:
    parameters:
      - $ref: "#/components/parameters/Id"
      - {name: member, in: path, required: true, schema: {type: integer, minimum: 1, maximum: 2000}}
    get:
      operationId: getCard
      summary: A member's current card at a meeting, to show it to them
      responses:
        "200":
          description: Whoever has the code can vote with it.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json: {schema: {$ref: "#/components/schemas/MeetingCard"}}
        default: {$ref: "#/components/responses/Error"}
  /elections/{id}/missing:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: listMissing
      summary: Who has not voted yet in a meeting's open vote
      responses:
        "200":
          description: The numbers of their cards.
          headers: {ETag: {$ref: "#/components/headers/ETag"}}
          content:
            application/json:
              schema:
                type: object
                required: [members]
                properties:
                  members: {type: array, items: {type: integer}}
        default: {$ref: "#/components/responses/Error"}

components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    member: {type: http, scheme: bearer, description: "From a link `CONSOLE/#nominate=TOKEN`."}
  headers:
    ETag:
      description: The election's revision, in quotes.
      schema: {type: string}
  parameters:
    Id: {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
    IfMatch:
      name: If-Match
      in: header
      required: true
      schema: {type: string, pattern: '^"[0-9]{1,15}"$'}
    Offset: {name: offset, in: query, schema: {type: integer, minimum: 0, default: 0}}
  responses:
    Error:
      description: The request was refused, and nothing has changed. After a 5xx it may have.
      content:
        application/json: {schema: {$ref: "#/components/schemas/Error"}}

  schemas:
    Text: {type: string, maxLength: 512, description: One line of at most 512 bytes.}
    LongText: {type: string, maxLength: 2000}
    BallotText:
      type: string
      maxLength: 200000
      description: >-
        Plain text with line breaks. A tab becomes four spaces. More than 32,000 bytes give a problem.
    WebLink: {type: string, maxLength: 2000, description: 'An https address, or "".'}
    Fraction:
      type: [object, "null"]
      additionalProperties: false
      properties:
        numerator: {type: integer, minimum: 0, maximum: 10000}
        denominator: {type: integer, minimum: 0, maximum: 10000}
        is_more_than: {type: boolean, description: Reaching it exactly is not enough.}
    Address: {type: string, maxLength: 254, examples: [kim@example.org]}
    Host: {type: string, maxLength: 64, examples: [vote.example.org]}
    Time: {type: [integer, "null"]}
    LocalTime:
      type: [string, "null"]
      description: >-
        A time in the election's zone, as YYYY-MM-DDTHH:MM. Any other text gives a problem in a
        draft, and is refused in an order.
      maxLength: 64
    Pair: {type: array, prefixItems: [{type: integer}, {type: integer}], minItems: 2, maxItems: 2}
    Kind: {type: string, enum: [election, meeting]}

    Error:
      type: object
      required: [status, code, what]
      properties:
        status: {type: integer}
        code: {type: string, examples: [unauthorised, not-found, stale, quota, invalid]}
        what: {type: string}
        next: {type: string, description: The remedy.}
        field: {type: string, description: A JSON pointer into the request's body.}
    Problem:
      type: object
      description: Something that needs the organiser. Lists of problems begin with the most urgent.
      required: [code, what]
      properties:
        code: {type: string, examples: [missing, invalid, ignored, no-members, mail-refused, tie]}
        what: {type: string}
        next: {type: string}
        field:
          type: string
          description: A JSON pointer into the draft, or `/members`, `/form` or `/agenda`.
        blocks: {type: boolean, description: The election cannot start like this.}
        as_written: {type: string, description: Add this text to the question's `as_written` to keep it.}
        correction: {type: object, description: The question's keys that would make it agree with its title.}
        may_win_again: {type: string, description: Add this name to the item's `may_win_again` to keep it.}
        accept:
          type: string
          description: >-
            To start anyway, add this text to the list `accept` of the order `start`. These problems have
            it: `candidate`, a trustee on the ballot; `alias`, a trustee who seems to share a mailbox;
            `weights` that reveal votes; `late-members`, too many of them; `too-short`, a closing time
            before the last email.
        since: {type: integer, description: When a problem of the server began.}
        actor: {type: string, description: Who can solve it., examples: [operator, organiser]}

    # --- logging in ---
    Instance:
      type: object
      required: [instance, client]
      properties:
        instance: {type: string, description: A random identifier of this installation.}
        client: {type: string, description: The IP address or IPv6 network for request limits.}
        copy: {type: object, description: The answer to a nonce (server-copies.md).}
    Login:
      type: object
      required: [address]
      additionalProperties: false
      properties:
        address: {$ref: "#/components/schemas/Address"}
    Link:
      type: object
      required: [secret]
      additionalProperties: false
      properties:
        secret: {type: string, maxLength: 64}
    Session:
      type: object
      required: [token, address, expires]
      properties:
        token: {type: string}
        address: {$ref: "#/components/schemas/Address"}
        expires: {type: integer}
    Server:
      type: object
      required: [address, may_create, operator, domain, limits, methods]
      properties:
        address: {$ref: "#/components/schemas/Address"}
        may_create: {type: boolean, description: False for somebody who only co-organises.}
        operator: {type: string, description: "Who runs the server, and must be trusted."}
        contact: {type: string, description: The operator's email address.}
        domain: {type: string, description: What follows the name in an election's address.}
        from: {type: string, description: The sender of all mail.}
        is_rehearsal: {type: boolean, description: "On localhost, every election is a rehearsal."}
        backup:
          type: string
          enum: [missing, waived]
          description: >-
            Present if no backup goes to another host. With `missing`, nothing can start. With
            `waived`, the order `start` needs `without_backup`.
        assigns_names:
          type: boolean
          description: >-
            The server gives each election its host name at the start. Until then, `name` and
            `origin` are provisional.
        partners:
          type: array
          description: The servers that can share the key.
          items:
            type: object
            required: [host]
            properties:
              host: {$ref: "#/components/schemas/Host"}
              operator: {type: string, description: As that server names its operator.}
        providers:
          type: array
          description: The identity providers with which the caller's members can sign in.
          items: {$ref: "#/components/schemas/Provider"}
        methods:
          type: array
          description: The counting rules for ranked questions. Texts are keyed by language.
          items:
            type: object
            required: [name, is_pairwise, title, summary]
            properties:
              name: {type: string, examples: [stv, meek, schulze, borda]}
              is_pairwise: {type: boolean, description: It publishes no rankings.}
              title: {type: object, additionalProperties: {type: string}}
              summary: {type: object, additionalProperties: {type: string}}
        limits:
          type: object
          properties:
            elections: {type: integer, description: Unfinished ones that one organiser created.}
            running: {type: integer, description: Those of them that run at once.}
            members: {type: integer}
            organisers: {type: integer}
            upload_bytes: {type: integer}
            json_bytes: {type: integer}
            name_bytes: {type: integer}

    Provider:
      type: object
      required: [name, label, matches]
      properties:
        name: {type: string}
        label: {type: string, description: Its name for people.}
        host: {type: string, description: The issuer's.}
        matches: {type: string, enum: [email, other], description: What identifies a member.}
        domains: {type: string, description: 'Of the addresses, separated by spaces, or "*".'}
        pattern: {type: string, description: A regular expression for identifiers.}
        profile: {type: string, enum: [github], description: Absent for OpenID Connect.}
        ignores_case: {type: boolean}
        example: {type: string}

    # --- elections ---
    NewElection:
      type: object
      required: [kind]
      additionalProperties: false
      properties:
        kind: {$ref: "#/components/schemas/Kind"}
        copy_of: {type: integer, minimum: 1}
        keep_trustees:
          type: boolean
          default: false
          description: A copy of an election keeps `key`, without addresses that have been deleted.
        keep_candidates:
          type: boolean
          default: true
          description: If false, its questions of kind `people` keep only an option with `is_reopen`.
        run_off:
          type: integer
          description: >-
            A copy of an election keeps only this question, reduced to its `tie` or `run_off`. This
            key is ignored without `copy_of`, and for a meeting.
        all_run_offs: {type: boolean, description: The same for every question that has either.}
      if: {required: [copy_of], properties: {kind: {const: election}}}
      then: {properties: {run_off: {minimum: 0}}}
    Source:
      type: object
      required: [copy_of]
      additionalProperties: false
      properties:
        copy_of: {type: integer, minimum: 1}
    Name:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name:
          type: string
          maxLength: 63
          description: Lower-case letters, digits and hyphens. With "", it follows the title again.
    Organisers:
      type: object
      required: [organisers]
      additionalProperties: false
      properties:
        organisers: {type: array, minItems: 1, maxItems: 20, items: {$ref: "#/components/schemas/Address"}}
    Tellers:
      type: object
      required: [tellers]
      additionalProperties: false
      properties:
        tellers: {type: array, maxItems: 20, items: {$ref: "#/components/schemas/Address"}}
    Phase:
      type: string
      description: "`draft`, or a phase of online.md 4.2."
      enum: [draft, keys, signing, ceremony, enrolment, ready, open, closed, counting, final,
             cancelled, failed]
    ElectionList:
      type: object
      required: [elections]
      properties:
        elections: {type: array, items: {$ref: "#/components/schemas/Summary"}}
    Summary:
      type: object
      required: [id, kind, revision, name, origin, organisers, title, phase]
      properties:
        id: {type: integer}
        kind: {$ref: "#/components/schemas/Kind"}
        revision: {type: integer}
        name: {type: string, description: The first label of the host name.}
        origin: {type: string, examples: ["https://board-2027.vote.example.org"]}
        organisers: {type: array, items: {$ref: "#/components/schemas/Address"}}
        tellers: {type: array, items: {$ref: "#/components/schemas/Address"}}
        role: {type: string, enum: [teller], description: Absent if the caller is an organiser.}
        changed: {type: integer, description: When an organiser last changed it.}
        changed_by: {$ref: "#/components/schemas/Address"}   # "": a candidate left the ballot
        title: {type: string}
        organisation: {type: string}
        phase: {$ref: "#/components/schemas/Phase"}
        stage: {$ref: "#/components/schemas/Stage"}
        zone: {type: string}
        opens: {$ref: "#/components/schemas/Time"}
        closes: {$ref: "#/components/schemas/Time"}
        members: {type: integer}
        ballots: {type: integer}
        deletes: {$ref: "#/components/schemas/Time"}
        is_deleted: {type: boolean, description: The personal data has been deleted.}
        problem: {$ref: "#/components/schemas/Problem"}
    RunOff:
      type: object
      required: [id, title, phase, is_deleted, questions]
      properties:
        id: {type: integer}
        title: {type: string}
        phase: {type: string}
        is_deleted: {type: boolean}
        fingerprint: {type: string}
        url: {type: string, description: Of its result.}
        questions: {$ref: "#/components/schemas/RunOffQuestions"}
    RunOffQuestions:
      type: array
      description: Questions and options are numbered as in the first election.
      items:
        type: object
        required: [question]
        properties:
          question: {type: integer}
          winners: {type: array, items: {type: integer}, description: Once they are announced.}
          doubt: {type: string, description: Present if that outcome is in doubt.}
    Election:
      allOf:
        - $ref: "#/components/schemas/Summary"
        - type: object
          required: [draft, problems]
          properties:
            draft: {$ref: "#/components/schemas/AnyDraft"}
            meeting: {$ref: "#/components/schemas/Meeting"}
            problems: {type: array, items: {$ref: "#/components/schemas/Problem"}}
            run_offs:
              type: array
              description: Those that were drafted from it, by closing time. Only GET gives them.
              items: {$ref: "#/components/schemas/RunOff"}
            run_off_of:
              type: object
              description: In a run-off, the election whose seats it fills.
              required: [title, url, fingerprint, questions]
              properties:
                title: {type: string}
                url: {type: string}
                fingerprint: {type: string}
                questions: {$ref: "#/components/schemas/RunOffQuestions"}
            form:
              type: object
              description: Present while a spreadsheet form describes the ballot.
              properties:
                name: {type: string}
                lines: {type: array, items: {type: string}, description: The ballot in sentences.}
            ballot:
              type: array
              description: Present after the start, and while there is a form.
              items:
                type: object
                required: [text, options]
                properties:
                  text: {type: string}
                  options: {type: array, items: {type: string}}
                  draft_question: {type: integer, description: "Its index there, if that differs."}
            sign_in:
              type: object
              description: Present if members sign in, until the personal data is deleted.
              required: [label, url, signed_in]
              properties:
                label: {type: string, description: The provider's.}
                url: {type: string, description: The one address to announce.}
                signed_in: {type: integer, description: How many members have done so.}
            plan: {$ref: "#/components/schemas/Plan"}
            state: {$ref: "#/components/schemas/State"}
            result: {$ref: "#/components/schemas/Result"}
            nominations: {type: integer, description: "How many there are, once any were invited."}
            downloads: {type: array, items: {type: string}}

    # --- nominations ---
    Post:
      type: integer
      minimum: 0
      description: Any unique number opens a question to nominations. Typed candidates have 0.
    Pictures: {type: object, description: Base64 by SHA-256., additionalProperties: {type: string}}
    NominationCall:
      type: object
      required: [closes, is_open, words, supporters, message, posts]
      properties:
        closes: {type: integer}
        is_open: {type: boolean}
        words: {type: integer}
        supporters: {type: integer}
        message: {type: string}
        posts:
          type: array
          items:
            type: object
            required: [post, title]
            properties:
              post: {type: integer}
              title: {type: string}
    Candidacy:
      type: object
      required: [id, version, post, title, name, statement, picture, state, supporters, lacks]
      properties:
        id: {type: integer}
        version: {type: integer, description: Grows with each change by the candidate.}
        post: {type: integer}
        title: {type: string}
        name: {type: string}
        statement: {type: string}
        picture: {type: string}
        state: {type: string, enum: [waiting, accepted, refused, withdrawn]}
        supporters: {type: array, items: {type: string}}
        lacks: {type: array, items: {type: string, enum: [post, membership, supporters, length, name]}}
        reason: {type: string}
        ballot: {$ref: "#/components/schemas/Option"}
        is_public: {type: boolean}
        may_edit: {type: boolean, description: For the candidate.}
        address: {type: string, description: For the organiser.}
        is_own_name: {type: boolean, description: The same. The list had no name.}
    Nominations:
      type: object
      required: [nominations, proposals]
      properties:
        call: {$ref: "#/components/schemas/NominationCall"}
        nominations: {type: array, items: {$ref: "#/components/schemas/Candidacy"}}
        proposals:
          type: array
          items:
            type: object
            required: [post, address, name, by, state]
            properties:
              post: {type: integer}
              address: {type: string}
              name: {type: string}
              by: {type: string}
              state: {type: string, enum: [asked, declined, unknown]}
        mail:
          type: object
          required: [uninvited, without_address, waiting, refused, is_paused, bounced]
          properties:
            is_paused: {type: boolean}
            bounced:
              type: array
              items:
                type: object
                required: [address, reason, is_retried]
                properties:
                  address: {type: string}
                  reason: {type: string}
                  is_retried: {type: boolean}
            uninvited: {type: integer}
            without_address: {type: integer}
            waiting: {type: integer}
            refused: {type: integer}
    NominationPage:
      type: object
      required: [election, name, needs_name, words, posts, own, others, requests, pictures]
      properties:
        election:
          type: object
          required: [title, organisation, contact, zone, language]
          properties:
            title: {type: string}
            organisation: {type: string}
            contact: {type: string}
            zone: {type: string}
            language: {type: string}
        logo: {type: string}
        colour: {type: string}
        name: {type: string}
        needs_name: {type: boolean}
        call: {$ref: "#/components/schemas/NominationCall"}
        words: {type: integer}
        posts:
          type: array
          items:
            type: object
            required: [post, title, description, seats, proposers]
            properties:
              post: {type: integer}
              title: {type: string}
              description: {type: string}
              seats: {type: integer}
              proposers: {type: array, items: {type: string}}
        own: {type: array, items: {$ref: "#/components/schemas/Candidacy"}}
        others:
          type: array
          items:
            type: object
            required: [id, name, title, support]
            properties:
              id: {type: integer}
              name: {type: string}
              title: {type: string}
              support: {type: string, enum: [asked, given, none]}
        requests:
          type: array
          items:
            type: object
            required: [post, address, is_proposal]
            properties:
              post: {type: integer}
              address: {type: string}
              is_proposal: {type: boolean}
        pictures: {$ref: "#/components/schemas/Pictures"}
    NominationAction:
      x-table: API_NOMINATION_KEYS
      type: object
      required: [action]
      additionalProperties: false
      description: >-
        The last two actions take `nomination`, and the others `post`. `stand` also edits.
        `propose` and `ask` (for support) take `address`, and answer alike whoever has it.
      properties:
        action:
          type: string
          enum: [stand, withdraw, remove-photograph, propose, decline, ask, support, refuse-support]
        post: {$ref: "#/components/schemas/Post"}
        name: {$ref: "#/components/schemas/Text"}   # only used with `needs_name`
        statement: {$ref: "#/components/schemas/BallotText"}
        is_public: {type: boolean, description: Any member may see the name and give support.}
        address: {$ref: "#/components/schemas/Address"}
        nomination: {type: integer, minimum: 1}

    # --- the draft ---
    AnyDraft:
      anyOf: [{$ref: "#/components/schemas/Draft"}, {$ref: "#/components/schemas/MeetingDraft"}]
    Draft:
      x-table: API_DRAFT_KEYS
      type: object
      additionalProperties: false
      properties:
        title: {$ref: "#/components/schemas/Text"}
        format: {type: integer, minimum: 0, maximum: 10, description: It has no effect.}
        counting_rules: {type: integer, minimum: 0, maximum: 10, deprecated: true}
        ballot_checks:
          type: integer
          minimum: 0
          maximum: 1
          deprecated: true
          description: With 1, a motion's missing `majority` or `majority_of` is read as null.
        slate: {$ref: "#/components/schemas/Slate"}
        list_checks: {type: integer, minimum: 0, maximum: 2, deprecated: true}
        description: {$ref: "#/components/schemas/BallotText"}   # on the first screen
        organisation: {$ref: "#/components/schemas/Text"}
        contact: {$ref: "#/components/schemas/Address"}
        last_call:
          type: object
          additionalProperties: false
          description: What the console proposes for a call for nominations, also in a copy.
          properties:
            words: {type: integer, minimum: 0, maximum: 1000000}
            supporters: {type: integer, minimum: 0, maximum: 1000000}
        logo: {$ref: "#/components/schemas/PictureHash"}
        colour: {type: string, maxLength: 64, description: 'Like "#1a6b4f", or "".'}
        remind_non_voters: {type: boolean, description: Automatic reminders skip members who have voted.}
        remind_with_link:
          type: boolean
          description: Reminders repeat the voting link, so the server keeps the codes until the close.
        letter_help: {type: string, maxLength: 254, description: A phone number or address for letters.}
        language: {type: string, enum: [en, de, fr, es]}
        message: {$ref: "#/components/schemas/LongText"}
        questions: {type: array, maxItems: 64, items: {$ref: "#/components/schemas/Question"}}
        quorum: {type: integer, minimum: 0, maximum: 1000000, description: In ballots.}
        quorum_share: {$ref: "#/components/schemas/Fraction"}   # of the members; instead of `quorum`
        quorum_weight_share: {$ref: "#/components/schemas/Fraction"}   # of all weights
        minimum:
          type: integer
          minimum: 0
          maximum: 1000000
          description: >-
            With fewer ballots, no result is published. 0 is ten, lowered to the quorum or a third of the
            list, but not below five. With a smaller quorum or list, the problem `minimum` asks for it.
        late_members:
          type: integer
          minimum: 0
          maximum: 5000
          description: How many can be added after the start. 0 is a tenth of the list, at least 5.
        key: {$ref: "#/components/schemas/Key"}
        provider:
          type: [string, "null"]
          maxLength: 64
          description: >-
            The name of a Provider with which members sign in. Without one, all get a link or a
            letter. Changing it reads the member list again.
        paper:
          type: [object, "null"]
          additionalProperties: false
          description: Members may also vote on paper (paper.md). `closes` stays their deadline.
          properties:
            until: {$ref: "#/components/schemas/LocalTime"}   # the end of typing
            address: {$ref: "#/components/schemas/Text"}   # where papers are returned
            limit: {type: integer, minimum: 0, maximum: 10000, description: 0 is all members.}
            single_entry: {type: boolean, description: The second teller only reads the screen.}
            invalid_answers: {type: string, enum: [spoil, blank], description: By default `spoil`.}
        page_size: {type: string, enum: [a4, letter], description: Of letters and paper ballots.}
        zone: {type: string, maxLength: 64, examples: [Europe/London]}
        opens: {$ref: "#/components/schemas/LocalTime"}   # null: as soon as possible
        closes: {$ref: "#/components/schemas/LocalTime"}
        announce_by: {$ref: "#/components/schemas/LocalTime"}   # null: the result is not held
        strict_minimum: {type: boolean, deprecated: true}
        voted_list:
          type: boolean
          description: The organisers get `voted.csv` after the close, and voters are told so.
        scrutineer:
          type: [object, "null"]
          additionalProperties: false
          description: Implies `voted_list`. This person is mailed the list, and voters are told so.
          properties:
            name: {$ref: "#/components/schemas/Text"}
            address: {$ref: "#/components/schemas/Address"}
    Slate:
      type: object
      additionalProperties: false
      description: >-
        Rules for the questions of kind `people`. If the candidates need
        a rule that is absent, the problem `missing` asks for it. A form has its own rules.
      properties:
        one_post: {type: boolean, description: A winner is not counted in later questions.}
        recount: {type: boolean, description: The order `decline` counts again.}
        unopposed:
          type: string
          enum: [elected, vote]
          description: >-
            With no more candidates than seats. `vote` adds an option with `is_reopen`, except for
            the questions in `plan.slate.approval`.
        same_person:
          type: array
          maxItems: 1000
          description: Answers to `plan.slate.pairs`, for `one_post`.
          items:
            type: object
            required: [names, is_same]
            additionalProperties: false
            properties:
              names: {type: array, maxItems: 2, items: {$ref: "#/components/schemas/Text"}}
              is_same: {type: boolean}
    AsWritten:
      type: array
      maxItems: 129
      description: The question's text or names that raised a doubt, and are meant as written.
      items: {$ref: "#/components/schemas/Text"}
    Accepted:
      type: array
      maxItems: 32
      description: The `accept` of each problem in spite of which the election starts.
      items: {type: string, maxLength: 600}
    Question:
      type: object
      description: >-
        Members abstain with the blank vote. These doubts block the start and a call for nominations:
        `contradiction`, a `text` that names other seats or another majority; `abstention` and
        `reopen`, an option such as "Abstain" or "None of the above" that could win; `total`, likewise
        "Total"; `lookalike`, two names of the same shape; `no-names`, a motion such as "Who shall
        chair?"; `unweighted`, a ranking in an election with weights.
      required: [kind]
      additionalProperties: false
      properties:
        kind:
          type: string
          enum: [people, motion, options]
          description: A motion has the answers yes and no. Other `options` raise the problem `ignored`.
        text: {$ref: "#/components/schemas/Text"}
        yes_text: {$ref: "#/components/schemas/Text"}   # a motion's answer, instead of "Yes"
        no_text: {$ref: "#/components/schemas/Text"}
        description: {$ref: "#/components/schemas/BallotText"}
        link: {$ref: "#/components/schemas/WebLink"}
        order:
          type: string
          enum: [fixed, drawn, rotated, shuffled]
          default: fixed
          description: >-
            `drawn` reorders the draft's options once, at the start. `rotated` and `shuffled` differ
            for each voter.
        no_further_places: {type: boolean, description: "STV ends when `is_reopen` wins."}
        allows_equal: {type: boolean, description: Equal ranks; only for pairwise methods.}
        options: {type: array, maxItems: 128, items: {$ref: "#/components/schemas/Option"}}
        seats: {type: integer, minimum: 0, maximum: 128, default: 1}
        choices:
          type: integer
          minimum: 0
          maximum: 1000000
          description: >-
            How many a member may tick; with 0, as many as there are seats. For the method `points`,
            the points that a member has in total; with 0, there is no limit.
        method:
          type: string
          maxLength: 64
          x-rule-or: [most, points]
          default: most
          description: >-
            `most`, `points`, or the name of one of the server's ranked `methods`.
            Ranked methods have no majority or `min_votes`, and always allow blank ballots.
            Such settings block the start, with the problem `ignored`.
        points: {type: integer, minimum: 0, maximum: 1000000, description: For one option; 0 is 5.}
        groups: {type: array, maxItems: 16, items: {$ref: "#/components/schemas/Group"}}
        as_written: {$ref: "#/components/schemas/AsWritten"}
        majority:
          type: [string, "null"]
          enum: [most, half, two-thirds, three-quarters, null]
          description: >-
            The default is `half` (more than half) for a motion, and otherwise `most`. A motion with
            null here or in `majority_of` cannot start until it has an answer.
        majority_text:
          type: string
          maxLength: 200
          description: >-
            Unless it is "", it replaces `majority`: any share as bylaws word it, such as "3/5" or
            "more than 60% of all members". It is `invalid` if it is unclear, or if it conflicts with
            `majority_of`. A remark in it, such as "(see bylaw 7)", gives the warning `remark`.
        majority_of: {type: [string, "null"], enum: [votes, ballots, members, null], default: votes}
        min_votes: {type: integer, minimum: 0, maximum: 1000000}
        allows_blank: {type: boolean, default: true}
        post: {$ref: "#/components/schemas/Post"}
        is_vacant: {type: boolean, description: "With `slate`, it may have no candidates."}
    Option:
      type: object
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Text"}
        statement: {$ref: "#/components/schemas/BallotText"}
        link: {$ref: "#/components/schemas/WebLink"}
        group: {$ref: "#/components/schemas/Text"}   # the name of one of the question's groups, or ""
        picture: {$ref: "#/components/schemas/PictureHash"}
        nomination: {type: integer, minimum: 0, description: Set by the server. Keep it.}
        is_reopen: {type: boolean, description: It re-opens nominations. At most one option does.}
    PictureHash: {type: string, maxLength: 64, description: 'Of an upload, or "".'}
    Picture:
      type: object
      required: [sha256]
      properties:
        sha256: {$ref: "#/components/schemas/PictureHash"}
    Group:
      type: object
      description: The fewest and the most seats that its candidates get.
      additionalProperties: false
      properties:
        name: {$ref: "#/components/schemas/Text"}
        min: {type: integer, minimum: 0, maximum: 128}
        max: {type: [integer, "null"], minimum: 0, maximum: 128}
    Key:
      type: object
      additionalProperties: false
      properties:
        holder: {type: [string, "null"], enum: [server, people, partners, null], default: null}
        partners: {type: array, maxItems: 3, items: {$ref: "#/components/schemas/Host"}}
        people:
          type: array
          maxItems: 7
          items:
            type: object
            additionalProperties: false
            properties:
              name: {$ref: "#/components/schemas/Text"}
              address: {$ref: "#/components/schemas/Address"}
        threshold:
          type: integer
          minimum: 0
          maximum: 7
          description: How many of the people can count. It must be the smallest majority, or 0.
    Plan:
      type: object
      description: What follows from the draft, for the review before the start.
      properties:
        format: {type: integer, description: The format that the election gets.}
        majorities:
          type: array
          description: How each `majority_text` was read. Absent without one.
          items:
            type: object
            required: [question, numerator, denominator, is_more_than, of]
            properties:
              question: {type: integer}
              numerator: {type: integer}
              denominator: {type: integer}
              is_more_than: {type: boolean}
              of: {type: string, enum: [votes, ballots, members]}
        consequences:
          type: array
          description: For each of the draft's questions, what it takes to win; "" without a vote.
          items: {type: string}
        slate:
          type: object
          description: Present with the draft's `slate`. Numbers are indices of its `questions`.
          required: [twice, unopposed, no_vote]
          properties:
            twice:
              type: array
              description: Those who stand for several posts, by their name or their nominations.
              items:
                type: object
                required: [name, questions]
                properties:
                  name: {type: string}
                  questions: {type: array, items: {type: integer}}
            pairs:
              type: array
              description: Equal or similar names in two posts, unless both are nominated members.
              items:
                type: object
                required: [names, questions, is_same]
                properties:
                  names: {type: array, items: {type: string}}
                  questions: {type: array, items: {type: integer}}
                  is_same: {type: boolean}
                  needs_answer: {type: boolean, description: "`same_person` lacks them."}
            left_out:
              type: array
              description: The draft's options that the ballot omits, as already elected unopposed.
              items:
                type: object
                required: [name, question, option, elected_in]
                properties:
                  name: {type: string}
                  question: {type: integer}
                  option: {type: integer}
                  elected_in: {type: integer}
            unopposed: {type: array, items: {type: integer}}
            approval:
              type: array
              description: Unopposed, with several ticks. Each winner needs a majority of the ballots.
              items: {type: integer}
            no_vote: {type: array, items: {type: integer}, description: "`ballot` leaves these out."}
            declaration: {type: array, items: {type: string}, description: It replaces the election.}
        uncontested:
          type: array
          description: The posts without a vote, if any.
          items:
            type: object
            required: [text, options, note]
            properties:
              text: {type: string}
              options: {type: array, items: {type: string}}
              note: {type: string}
        rows_left_out: {type: integer}
        weights: {$ref: "#/components/schemas/Weights"}
        letters: {type: integer, description: Members who get a printed letter.}
        sign_in: {type: integer, description: Members who sign in.}
        vacant: {type: integer, description: How many members can be added after the start.}
        minimum: {type: integer}
        mail_minutes: {type: integer, description: About how long it takes to mail all members.}
        reminders: {type: array, items: {type: integer}}
        counts_removed: {type: boolean, description: Removed members stay in the quorum's base.}
        keep_days: {type: integer, description: The member list is kept so long after the result.}
    Preview:
      type: object
      required: [from, subject, text]
      properties:
        from: {type: string}
        sender_name: {type: string, description: "Unless empty, it replaces the name in `from`."}
        subject: {type: string}
        text: {type: string}
        html: {type: string, description: The body of the mail's HTML part.}

    # --- the member list ---
    Fate:
      type: string
      enum: [voter, heading, empty, title, comment, totals, no-person, excluded, undecided, error]
    Weights:
      type: object
      description: >-
        Present if votes are weighted. Without a form, choosing `columns.weight` makes them so.
        The figures are multiplied by 10 to the power of `decimals`.
      required: [total, least, most, decimals]
      properties:
        total: {type: integer}
        least: {type: integer}
        most: {type: integer}
        decimals: {type: integer}
    Columns:
      type: object
      description: Which column, counted from 0, has what. Null is none.
      additionalProperties: false
      properties:
        email: {$ref: "#/components/schemas/ColumnIndex"}
        name: {$ref: "#/components/schemas/ColumnIndex"}
        number: {$ref: "#/components/schemas/ColumnIndex"}
        weight: {$ref: "#/components/schemas/ColumnIndex"}
        district: {$ref: "#/components/schemas/ColumnIndex"}
        style: {$ref: "#/components/schemas/ColumnIndex"}
        identifier: {$ref: "#/components/schemas/ColumnIndex"}   # for sign-in; may also have another use
    Column: {type: string, enum: [email, name, number, weight, district, style, identifier]}
    ColumnIndex: {type: [integer, "null"], minimum: 0, maximum: 255}
    Decisions:
      x-table: API_DECISION_KEYS
      type: object
      description: Whatever is missing here is detected, or becomes a doubt.
      additionalProperties: false
      properties:
        sheet: {$ref: "#/components/schemas/Text"}
        encoding: {type: string, maxLength: 32, description: "Of a text file, such as windows-1250."}
        heading_row: {type: integer, minimum: 0, maximum: 1000, description: 0 is none.}
        columns: {$ref: "#/components/schemas/Columns"}
        name_columns:
          type: array
          maxItems: 4
          description: The parts of the name, in place of `columns.name`.
          items: {type: integer, minimum: 0, maximum: 255}
        postal_columns:
          type: array
          maxItems: 12
          description: The parts of the postal address, in the order in which they are printed.
          items: {type: integer, minimum: 0, maximum: 255}
        postal_for_all: {type: boolean, description: Also keep it for members who get no letter.}
        postal:
          type: array
          maxItems: 10000
          description: Corrected postal addresses, without the name.
          items:
            type: object
            required: [row]
            additionalProperties: false
            properties:
              row: {type: integer, minimum: 0, maximum: 2000000}
              text: {type: string, maxLength: 254}
        postal_accepted:
          type: array
          maxItems: 2000000
          description: Rows whose doubtful postal address is right.
          items: {type: integer, minimum: 0, maximum: 2000000}
        rows:
          type: array
          maxItems: 10000
          items:
            type: object
            required: [choice]
            additionalProperties: false
            properties:
              rows: {type: array, maxItems: 2000000, items: {type: integer, minimum: 0, maximum: 2000000}}
              choice:
                type: string
                enum: [keep, leave-out, address, link, paper]
                description: >-
                  `keep` gives a member without an address a letter, and each of those who share an
                  address a link. `address` keeps the row with a corrected address. `link` keeps it
                  without its identifier, so that the member gets a link or a letter.
                  `paper` gives a member without an address a paper ballot and no code.
              address: {$ref: "#/components/schemas/Address"}
    Row:
      type: object
      required: [row, fate]
      properties:
        row: {type: integer}
        fate: {$ref: "#/components/schemas/Fate"}
        name: {type: string}
        address: {type: string}
        identifier: {type: string}
        cells: {type: array, items: {type: string}}
        same_as:
          type: object
          description: The row that this one seems to repeat.
          required: [row, address]
          properties:
            row: {type: integer}
            address: {type: string}
    Rows:
      type: object
      required: [total, rows]
      properties:
        total: {type: integer}
        rows: {type: array, items: {$ref: "#/components/schemas/Row"}}
    Findings:
      type: object
      required: [rows, voters, totals, doubts, decisions]
      properties:
        file: {type: string}
        encodings:
          type: array
          description: The answers to a doubt about `encoding`, with how each spells some words.
          items:
            type: object
            required: [name, sample]
            properties: {name: {type: string}, sample: {type: string}}
        sheets: {type: array, items: {type: string}}
        sheet: {type: string}
        headings: {type: array, items: {type: string}, description: One for each column.}
        columns: {$ref: "#/components/schemas/Columns"}
        name_columns: {type: array, items: {type: integer}, description: All parts of the name.}
        postal_columns: {type: array, items: {type: integer}}
        paper_only: {type: array, items: {type: integer}, description: Members who get no code.}
        proxies:
          type: array
          description: A meeting's proxies. Members count from 1, and holder 0 is a guest.
          items:
            type: object
            required: [member, holder, name]
            properties: {member: {type: integer}, holder: {type: integer}, name: {type: string}}
        lookup:
          type: object
          description: GitHub usernames are left to look up. Repeat `PUT /findings` after `wait_s`.
          required: [left, wait_s]
          properties: {left: {type: integer}, wait_s: {type: integer}}
        envelopes:
          type: array
          description: The addresses on the letters; up to 500 doubtful ones, then up to 500 others.
          items:
            type: object
            required: [row, name, lines]
            properties:
              row: {type: integer}
              name: {type: string}
              lines: {type: array, items: {type: string}}
              doubt: {type: string}
        unused:
          type: array
          description: Columns that are not used, with what they look like and some values.
          items:
            type: object
            required: [column, kind, values]
            properties:
              column: {type: integer}
              kind: {type: string, enum: [address, status, expiry]}
              values: {type: array, items: {type: string}}
        weights: {$ref: "#/components/schemas/Weights"}
        sample: {type: array, items: {$ref: "#/components/schemas/Row"}}
        rows: {type: integer, description: The sum of `totals`.}
        voters: {type: integer}
        letters: {type: integer}
        sign_in: {type: integer, description: Voters who sign in; present once the column is chosen.}
        totals:
          type: object
          description: How many rows have each fate.
          additionalProperties: {type: integer}
        doubts: {type: array, items: {$ref: "#/components/schemas/Doubt"}}
        notes: {type: array, items: {type: string}}
        language: {type: string}
        decimals: {type: integer, description: Of the weights.}
        decisions: {$ref: "#/components/schemas/Decisions"}
    Doubt:
      type: object
      description: A question about the list. It stays listed after it has been decided.
      required: [topic, what, is_open]
      properties:
        topic:
          type: string
          enum: [encoding, sheet, column, weights, rows, no-address, shared-address, identifier, error, postal]
        reason:
          type: string
          enum: [status, duplicate, domain, payer, expired, comment, hidden]
          description: For some doubts about `rows`. Those of a `duplicate` are the spare copies.
        what: {type: string}
        next: {type: string}
        is_open: {type: boolean}
        column: {$ref: "#/components/schemas/Column"}
        rows: {type: array, items: {type: integer}}
        sample: {type: array, items: {$ref: "#/components/schemas/Row"}}

    # --- after the start ---
    Delivery: {type: string, enum: [waiting, sent, refused, printed, replaced, removed, sign-in]}
    Members:
      type: object
      required: [total, members]
      properties:
        total: {type: integer}
        members:
          type: array
          items:
            type: object
            required: [member, name, address, delivery]
            properties:
              member: {type: integer, description: The number by which orders name the member.}
              name: {type: string}
              address: {type: string}
              label: {type: string, description: The member number in the organiser's list.}
              identifier: {type: string, description: Present if the member signs in.}
              delivery: {$ref: "#/components/schemas/Delivery"}
              reason: {type: string, description: Why the mail was refused.}
              is_leaving: {type: boolean, description: A removal waits for the next batch.}
              has_bounced: {type: boolean, description: "It was accepted, and came back later."}
              postal: {type: string, description: "The postal address, with | between its lines."}
    NamedMembers:
      type: array
      items:
        type: object
        required: [member, name]
        properties:
          member: {type: integer}
          name: {type: string}
    Paper:
      type: object
      description: Present once an election with paper ballots has opened (paper.md).
      required: [until, received, entered, spoiled, untyped, confirmed_by, waiting, accepted,
                 refused]
      properties:
        until: {type: integer, description: The end of typing.}
        link: {type: string, description: The tellers' secret link. Absent once typing has ended.}
        received: {type: integer, description: The sum of the next three.}
        entered: {type: integer}
        spoiled: {type: integer}
        untyped: {type: integer}
        confirmed_by: {type: array, items: {type: string}}
        waiting: {type: array, items: {type: integer}, description: Members without an outcome yet.}
        accepted: {type: array, items: {type: integer}}
        mistaken: {$ref: "#/components/schemas/NamedMembers"}
        refused:
          type: array
          items:
            type: object
            required: [member, name, reason]
            properties:
              member: {type: integer}
              name: {type: string}
              reason: {type: string, enum: [voted, removed, no-place, limit, late]}

    Stage:
      type: string
      enum: [preparing, voting, typing, counting, held, published, cancelled]
    Schedule:
      type: object
      description: What happens next. A time of 0 means that there is none.
      required: [stage, closes, typing_ends, announce_by, members, quorum, papers_waiting, awaited]
      properties:
        stage: {$ref: "#/components/schemas/Stage"}
        closes: {type: integer, description: The members' deadline.}
        typing_ends: {type: integer}
        announce_by: {type: integer, description: 0 once the count cannot come before it.}
        members: {type: integer, description: The base of the turnout and the quorum.}
        quorum: {type: integer, description: The most ballots that a question for everybody needs.}
        papers_waiting: {type: integer}
        awaited: {type: array, items: {type: string}, description: The trustees whose turn it is.}
    State:
      type: object
      description: Present after the start.
      properties:
        fingerprint: {type: [string, "null"]}
        vacant: {type: integer, description: How many more members can be added.}
        replacements_left: {type: integer}
        schedule: {$ref: "#/components/schemas/Schedule"}
        paper: {$ref: "#/components/schemas/Paper"}
        early_letters: {type: integer, description: Letters that can be printed before the opening.}
        next_batch: {$ref: "#/components/schemas/Time"}   # when new links next go out
        next_reminder: {$ref: "#/components/schemas/Time"}
        reminded: {type: array, items: {type: integer}}
        turnout:
          type: array
          description: Pairs of a time and the ballots until then, at most one for each hour.
          items: {$ref: "#/components/schemas/Pair"}
        mail:
          type: object
          description: How many members are in each state of delivery.
          additionalProperties: {type: integer}
        is_mail_paused: {type: boolean}
        sees_bounces: {type: boolean, description: The server reads mail that comes back.}
        letters: {type: integer, description: How many letters are waiting to be printed.}
        threshold: {type: integer}
        trustees:
          type: array
          description: Empty unless people hold the key.
          items:
            type: object
            required: [name, task]
            properties:
              name: {type: string}
              task: {type: string, description: As in online.md 4.3.}
              count_without: {type: string, description: As in online.md 3.9.}
        servers:
          type: array
          description: With partners. This server comes first.
          items:
            type: object
            required: [host, state]
            properties:
              host: {$ref: "#/components/schemas/Host"}
              origin: {type: string}
              state: {type: string, description: As in partners.md §6.}
              clause: {type: string}
              since: {type: integer, description: Its last sign of life; 0 is none.}
              text: {type: string, description: The state in a sentence.}
        proposal:
          type: object
          description: Present while a request waits for the trustees.
          required: [kind, needed, waiting_for]
          properties:
            kind: {type: string}
            needed: {type: integer}
            waiting_for: {type: array, items: {type: string}}
        words: {type: string, description: The six words that stand for the fingerprint.}
        corrections:
          type: array
          items:
            type: object
            required: [question, text]
            properties:
              question: {type: integer}
              option: {type: integer}
              text: {type: string}
        withdrawn:
          type: array
          description: Pairs of a question and an option, counted from 0.
          items: {$ref: "#/components/schemas/Pair"}
        backup: {$ref: "#/components/schemas/Time"}   # of the last copy; null: there is none
    Result:
      type: object
      description: Present once the votes are counted.
      properties:
        url: {type: string}
        urls: {type: array, items: {type: string}, description: "With partners, each server's."}
        held_until:
          type: integer
          description: The result is not public yet and has no `url`. It is published by this time.
        is_withheld: {type: boolean, description: Too few voted for a result to be published.}
        unreached: {type: integer, description: Members who got no code and sent no paper.}
        state: {$ref: "#/components/schemas/Finality"}
        doubt: {type: string, description: "If it is in doubt, the sentence to show in red."}
        loss: {type: string, description: Present if a restore may have lost votes.}
        notes: {type: array, items: {type: string}, description: Sentences on the whole election.}
        events:
          type: array
          description: What happened during the election, as a table for people.
          items:
            type: object
            required: [source, topic, text]
            properties: {source: {type: string}, topic: {type: string}, text: {type: string}}
        questions: {type: array, items: {$ref: "#/components/schemas/Outcome"}}
        posts:
          type: array
          description: All outcomes in order, also those without a vote.
          items:
            type: object
            required: [question, text, outcome, winners]
            properties:
              question: {type: integer, description: Posts without a vote follow on from `questions`.}
              text: {type: string}
              outcome: {type: string}
              state: {$ref: "#/components/schemas/Finality"}
              doubt: {type: string, description: "If it is in doubt, the sentence to show in red."}
              notes: {type: array, items: {type: string}, description: To read out with `outcome`.}
              winners:
                type: array
                items:
                  type: object
                  required: [option, name]
                  properties: {option: {type: integer}, name: {type: string}}
        counts_again: {type: boolean, description: If a winner declines.}
        effect: {type: array, items: {type: string}, description: Which outcomes are close.}
    Finality: {type: string, enum: [final, provisional, in doubt]}   # declaration.md
    Outcome:
      type: object
      required: [text]
      properties:
        text: {type: string}
        state: {$ref: "#/components/schemas/Finality"}
        doubt: {type: string, description: "If it is in doubt, the sentence to show in red."}
        lines: {type: array, items: {type: string}, description: The outcome in sentences.}
        summary: {type: array, items: {type: string}, description: To show with the figures.}
        decisions: {type: array, items: {type: string}, description: To show below the outcome.}
        chart:
          type: object
          description: With STV. `quota` and each round's `ends` are thousandths of its width.
          required: [bars, rounds, quota, caption]
          properties:
            rounds: {type: array, items: {type: integer}, description: Those that `lines` show.}
            quota: {type: integer}
            caption: {type: string}
            bars:
              type: array
              items:
                type: object
                required: [option, votes, note, ends]
                properties:
                  option: {type: integer}
                  votes: {type: string}
                  note: {type: string}
                  ends: {type: array, items: {type: integer}}
        previous:
          type: array
          description: The counts before a winner declined, oldest first.
          items: {$ref: "#/components/schemas/Outcome"}
        rankings: {type: string, description: "With STV, the name of a download in the BLT format."}
        adopted: {type: string, description: The text of a motion that was carried.}
        blank: {type: integer}
        needed: {type: integer, description: The votes that the majority required.}
        decimals: {type: integer, description: "Implied in weighted `votes`, `blank` and `needed`."}
        has_quorum: {type: boolean}
        vacant_seats: {type: integer, description: "With several seats, or `is_reopen`."}
        tied_seats: {type: integer, description: All seats that are open while there is a tie.}
        tie:
          type: object
          description: What a lot or a run-off has to decide next. Another tie may follow.
          required: [seats, options, groups]
          properties:
            seats: {type: integer, description: How many of these options win.}
            options: {type: array, items: {type: integer}}
            groups:
              type: array
              description: The categories that limit which options can win together.
              items:
                type: object
                required: [name, options, min, max]
                properties:
                  name: {type: string}
                  options: {type: array, items: {type: integer}}
                  min: {type: integer}
                  max: {type: integer}
        id: {type: string, description: Present while a run-off's winner would take an open seat.}
        waits_for: {type: string, description: An earlier post whose run-off must come first.}
        run_off:
          type: object
          description: Present if too few reached the votes needed, until the winners are recorded.
          required: [seats, options, holders, keeps_majority]
          properties:
            seats: {type: integer}
            options: {type: array, items: {type: integer}}
            keeps_majority: {type: boolean, description: Otherwise the most votes win it.}
            min_votes: {type: integer, description: The fewest votes that win it.}
            holders:
              type: array
              description: Those of `options` who have won another post.
              items:
                type: object
                required: [option, post]
                properties: {option: {type: integer}, post: {type: string}}
        options:
          type: array
          description: In the order of the ballot.
          items:
            type: object
            required: [name]
            properties:
              id: {type: string, description: Present while it could win a run-off.}
              name: {type: string}
              votes: {type: [integer, "null"]}
              place: {type: integer, description: With Schulze and Borda.}
              rounds:
                type: array
                items: {type: string}
                description: With STV, its votes in each round that `lines` show, for people.
              wins_anyway: {type: boolean, description: It wins however the tie is settled.}
              label: {type: string, description: "The outcome in words, if any."}
              outcome: {type: string, enum: [elected, tied, not-elected, withdrawn]}
    Successor:
      type: object
      required: [question, option]
      additionalProperties: false
      properties:
        question: {type: integer, minimum: 0, maximum: 63}
        option: {type: integer, minimum: 0, maximum: 127}
    Order:
      x-table: API_ORDER_KEYS
      type: object
      required: [order]
      additionalProperties: false
      description: |
        | order | other keys | effect |
        |---|---|---|
        | `test` | | mails the caller a test ballot, which is not counted |
        | `start` | `accept`, `started_before`, `without_backup` | freezes the draft, and starts the election |
        | `call-nominations` | `closes`, `words`, `supporters`, `message` | mails a new or changed call for the questions that have a `post` |
        | `resend-call` | `address` | mails the call to this member again, or to those who were added since |
        | `close-nominations` | | closes the call early, and tells the members |
        | `request-statement` | `question`, `option`, `address` | mails a typed candidate a link for a statement |
        | `decide-nomination` | `nomination`, `version`, `decision`, `reason` | `waive` accepts despite `lacks`; `keep` refuses only the changes |
        | `add` | `address`, `shares_address`, `name`, `label`, `identifier`, `postal`, `like`, `now` | adds a member; without an address or identifier, they get a letter |
        | `resend` | `member`, `address`, `identifier`, `now` | replaces an unused code; with the identifier "", the member gets a link or a letter |
        | `resend-by-letter` | `member`, `postal`, `now` | replaces a code that bounced; `letters` then prints the new one |
        | `remove` | `member`, `now` | invalidates an unused link |
        | `rename` | `member`, `name` | corrects a member's name |
        | `readdress` | `member`, `postal` | corrects a postal address |
        | `letters` | `member`, `packs` | makes `letters.pdf` for all without an address, or for this member. `packs` also works before a scheduled opening, and adds any paper ballot, for 100 members at a time |
        | `remind` | `message`, `only_non_voters` | reminds all members, or those who have not voted |
        | `remind-trustee` | `trustee` | mails a trustee their link again |
        | `ask-to-count` | `trustee` | asks a trustee who has `count_without` to count now |
        | `replace-partner` | `partner`, `with` | before voting opens, starts the setup again with another or the same server |
        | `replace-trustee` | `trustee`, `name`, `address` | invites somebody else in place of a trustee whose `task` is `card` |
        | `extend` | `closes` | proposes a later closing time |
        | `find-members` | `lines` | looks members up by name, number or address, and changes nothing |
        | `check-in` | `members` | checks their envelopes in; `state.paper` later has the outcomes |
        | `mistaken-check-in` | `member`, `new_code` | records that the member sent no paper; a new code comes with a new `member` number |
        | `note` | `name`, `text` | adds a public note to the report, at most eight times; with partners, only until the close |
        | `extend-typing` | `closes` | proposes a later end of typing |
        | `confirm-papers` | `entered`, `spoiled`, `invalid` | records that the caller counted these papers, and the invalid answers |
        | `withdraw` | `question`, `option`, `reason` | proposes to withdraw a candidate |
        | `correct` | `question`, `option`, `text` | proposes a public correction; without `option`, to the question |
        | `lot` | `question`, `winners`, `reason`, `open_seat` | proposes to record a lot that was drawn |
        | `run-off` | `question`, `winners`, `reason`, `open_seat` | the same for the winners of a run-off. If `run_offs` has some, they must be those, in that order. Since format 10, `open_seat` is not needed |
        | `decline` | `question`, `option`, `reason`, `keeps`, `moves`, `preview` | proposes to record that a winner in `result.posts` declines, once all `movers` have answered. With partners it needs `counts_again` |
        | `announce` | | publishes a result that `announce_by` holds back |
        | `cancel` | `reason` | proposes to cancel the election |
        | `delete` | | deletes the personal data of a finished election now |
      properties:
        order:
          type: string
          enum: [test, start, add, resend, remove, rename, letters, remind, remind-trustee,
                 ask-to-count, find-members, check-in, extend-typing, confirm-papers,
                 mistaken-check-in, note, readdress, resend-by-letter,
                 call-nominations, resend-call, close-nominations, request-statement,
                 decide-nomination,
                 replace-partner, extend, withdraw, correct, lot, run-off, cancel, delete, announce,
                 decline, replace-trustee]
        member: {type: integer, minimum: 1}
        members: {type: array, maxItems: 500, items: {type: integer, minimum: 1}}
        lines: {type: array, maxItems: 500, items: {type: string, maxLength: 254}}
        entered: {type: integer, minimum: 0, maximum: 10000}
        spoiled: {type: integer, minimum: 0, maximum: 10000}
        invalid: {type: integer, minimum: 0, maximum: 1000000}
        words: {type: integer, minimum: 1, maximum: 2000, default: 200}
        supporters: {type: integer, minimum: 0, maximum: 50}
        nomination: {type: integer, minimum: 1}
        version: {type: integer, minimum: 1}
        decision: {type: string, enum: [accept, waive, refuse, keep]}
        new_code: {type: boolean}
        started_before:
          type: boolean
          description: >-
            Required by the problem `started-before`. If it is true, the election gets a new
            `origin`, and its invitation and result say that earlier votes are void.
        accept: {$ref: "#/components/schemas/Accepted"}
        without_backup: {type: boolean, description: Accepts that the server's `backup` is `waived`.}
        packs: {type: boolean}
        postal: {type: string, maxLength: 254}
        label: {type: string, maxLength: 64, description: A member number.}
        shares_address: {type: boolean, description: Another member has this address too. It needs `name`.}
        like: {type: integer, minimum: 1, description: A member who has the same ballot.}
        address: {$ref: "#/components/schemas/Address"}
        name: {$ref: "#/components/schemas/Text"}
        identifier: {type: string, maxLength: 255}
        partner: {$ref: "#/components/schemas/Host"}
        with: {$ref: "#/components/schemas/Host"}
        only_non_voters: {type: boolean}
        now: {type: boolean, description: Do not wait for the next batch.}
        message: {$ref: "#/components/schemas/LongText"}
        trustee: {type: integer, minimum: 0, maximum: 6}
        closes: {$ref: "#/components/schemas/LocalTime"}
        question: {type: integer, minimum: 0, maximum: 63}
        option: {type: integer, minimum: 0, maximum: 127}
        preview: {type: boolean, description: Only the Receipt says what `decline` would do.}
        keeps:
          type: array
          maxItems: 16
          description: The Receipt's `movers` who keep their later post, in the order of asking.
          items: {$ref: "#/components/schemas/Successor"}
        moves:
          type: array
          maxItems: 128
          description: Those who give it up.
          items: {$ref: "#/components/schemas/Successor"}
        open_seat:
          type: boolean
          description: >-
            The `winners` fill seats for which too few reached the votes needed. Each gets a public
            decision, but their `outcome` stays `not-elected`. With partners it needs `counts_again`.
        winners: {type: array, maxItems: 128, items: {type: integer, minimum: 0, maximum: 127}}
        text: {$ref: "#/components/schemas/Text"}
        reason: {$ref: "#/components/schemas/Text"}
    Receipt:
      type: object
      required: [what]
      properties:
        what: {type: string, description: What happens next.}
        replaces: {type: boolean, description: It replaces a waiting order (api.md §5).}
        found:
          type: array
          description: >-
            For `find-members`: each line's member, or why there is none. A slow search answers
            only the first lines.
          items:
            type: object
            properties:
              member: {type: integer}
              name: {type: string}
              what: {type: string}
              next: {type: string}
              near: {$ref: "#/components/schemas/NamedMembers"}   # whom the line may mean
        changes:
          type: array
          description: "For `decline`: the new outcomes."
          items:
            type: object
            required: [text, outcome]
            properties:
              text: {type: string}
              outcome: {type: string}
              notes: {type: array, items: {type: string}, description: Such as a vacancy.}
        later: {type: array, items: {type: string}, description: Posts that the winner also gives up.}
        movers:
          type: array
          description: Successors who would leave a later post. Ask them first.
          items:
            type: object
            required: [question, option, name, from, to]
            properties:
              question: {type: integer}
              option: {type: integer}
              name: {type: string}
              from: {type: string}
              to: {type: string}
        already:
          type: array
          description: "For `check-in`: the members who were checked in before, and when."
          items:
            type: object
            required: [member, time]
            properties:
              member: {type: integer}
              time: {type: integer}
        due: {$ref: "#/components/schemas/Time"}

    # --- meetings ---
    MeetingDraft:
      type: object
      additionalProperties: false
      properties:
        title: {$ref: "#/components/schemas/Text"}
        place: {$ref: "#/components/schemas/Text"}
        chair: {$ref: "#/components/schemas/Text"}
        language:
          type: string
          enum: [en, de, fr, es]
          description: Of ballots, minutes, and all sentences about the meeting.
        zone: {type: string, maxLength: 64}
        list_checks: {type: integer, minimum: 0, maximum: 2, deprecated: true}
        counting_rules: {type: integer, minimum: 0, maximum: 10, deprecated: true}
        minimum:
          type: integer
          minimum: 3
          maximum: 2000
          description: >-
            The fewest ballots that are counted. The default is 5; with a smaller attendance or
            quorum, `open` needs `confirmed`, which lowers it to 3.
        sends_links: {type: boolean, description: Members with an address get their card by email.}
        holder: {type: string, enum: [server, phones], description: Required for the start.}
    AgendaItem:
      type: object
      description: With fewer than two names, members vote yes or no.
      required: [text]
      properties:
        text: {$ref: "#/components/schemas/Text"}
        description:
          type: string
          maxLength: 20000
          description: The whole text, with line breaks; at most 20,000 bytes.
        min_votes: {type: integer, minimum: 0, description: The fewest votes or shares that carry a motion.}
        quorum_rule:
          type: object
          description: Instead of `quorum`, which is a number of ballots.
          required: [amount]
          additionalProperties: false
          properties:
            amount: {type: string, minLength: 1, maxLength: 23, description: "Such as 500.5, 50% or 2/3."}
            is_strict: {type: boolean, description: The amount must be exceeded.}
            is_shares: {type: boolean}
            of: {type: string, enum: [voted, present, voted-of-present]}
        names: {type: array, maxItems: 24, items: {$ref: "#/components/schemas/Text"}}
        seats: {type: integer, minimum: 1, maximum: 24}
        needed: {type: string, enum: [most, half, two-thirds, three-quarters, other]}
        majority: {type: string, description: "For `other`, such as 30, 3/5 or more than 60%."}
        of: {type: string, enum: [votes, ballots, present, members]}
        quorum: {type: integer, minimum: 0, maximum: 2000}
        tie: {type: string, enum: [run-off, lot]}
        count: {type: string, enum: [heads, shares, both], description: Required if the list has shares.}
        is_ranked: {type: boolean}
        method:
          type: string
          description: Not a pairwise one. It implies `is_ranked`, which alone means `stv`.
        reopen: {type: string, description: The name that re-opens nominations; added if missing.}
        no_further_places: {type: boolean, description: STV ends when that name wins a seat.}
        caps:
          type: array
          description: Categories with the most seats that each gets. A name can be in one.
          items:
            type: object
            required: [name, max, names]
            properties:
              name: {type: string}
              max: {type: integer, minimum: 0, maximum: 24}
              names: {type: array, items: {type: string}}
        has_things: {type: boolean, description: "The names are places, dates or the like."}
        as_written: {$ref: "#/components/schemas/AsWritten"}
        may_win_again:
          type: array
          description: The names that stay on the ballot although they hold another post (the doubt `elected`).
          items: {type: string}
    DescribedItem:
      description: An AgendaItem in a response, with its defaults filled in.
      allOf:
        - $ref: "#/components/schemas/AgendaItem"
        - type: object
          required: [rule, is_motion, quorum_text]
          properties:
            rule: {type: string, description: The majority in words.}
            is_motion: {type: boolean}
            quorum_text: {type: string}
      required: [description, names, seats, needed, of, quorum, min_votes, tie, count, is_ranked,
                 has_things]
    Meeting:
      type: object
      description: >-
        Its phases are `draft`, `keys`, `ready` (the cards exist), `open` and `final`. Questions and
        members count from 1, and a question's names from 0. A meeting that an earlier release
        finished has only that release's keys.
      required: [agenda, members, has_shares, decimals, proxy_limit, is_result_shown, trust, holder,
                 trustees, messages, finishes]
      properties:
        holder: {type: string, enum: [server, phones]}
        trustees: {type: array, items: {type: string}}
        agenda:
          type: array
          items:
            allOf:
              - $ref: "#/components/schemas/DescribedItem"
              - type: object
                required: [number, title, label, state, follows, is_run_off, amends, earlier,
                           allows_hands, allows_hands_by_shares, changes, without, quorum_ballots, round]
                properties:
                  number: {type: integer}
                  title: {type: string, description: "`text`, with the name of an only candidate."}
                  label: {type: string, description: "Its number in the minutes, such as 2.1."}
                  state: {type: string, enum: [waiting, open, done, dropped]}
                  needs_attendance: {type: boolean, description: It cannot open until attendance is stated.}
                  quorum_warning: {type: string, description: Too few are present.}
                  doubts:
                    type: array
                    description: As for a Question. It cannot open until they are answered.
                    items: {$ref: "#/components/schemas/Problem"}
                  is_outdated: {type: boolean, description: An amendment that needs a new wording.}
                  is_in_doubt: {type: boolean, description: Its outcome says why.}
                  may_repeat: {type: boolean}
                  voters: {type: array, items: {type: integer}, description: Who counts in a correction.}
                  follows: {type: integer, description: The election whose seats it fills; 0 is none.}
                  is_run_off: {type: boolean}
                  consequence: {type: string, description: "In a draft: what it takes to win."}
                  amends: {type: integer, description: The motion that it amends; 0 is none.}
                  earlier: {type: array, items: {type: string}, description: Earlier wordings.}
                  allows_hands: {type: boolean}
                  allows_hands_by_shares: {type: boolean, description: "`hands` is possible with `weights`."}
                  changes: {type: string, description: What an amendment changes in its motion's text.}
                  without: {type: array, items: {type: integer}, description: Set by `exclude`.}
                  quorum_ballots: {type: integer, description: The ballots that its open vote needs.}
                  round: {type: integer, description: Of its secret ballot.}
                  outcome: {type: string}
                  result:
                    type: object
                    required: [ballots, minute, details, counts, seats]
                    properties:
                      ballots: {type: integer}
                      minute: {type: integer}
                      details: {type: array, items: {type: string}}
                      counts:
                        type: array
                        description: By heads, by shares, or each round of a ranked count.
                        items:
                          type: object
                          required: [votes]
                          properties:
                            votes: {type: array, items: {type: [number, "null"]}}
                            blank: {type: number}
                            needed: {type: number}
                            exhausted: {type: number}
                            round: {type: integer, description: "With Meek, which omits some, or a recount."}
                      seats:
                        type: array
                        items: {type: string, enum: [none, won, elected, accepted, declined]}
        members:
          type: array
          items:
            type: object
            required: [name, is_absent, proxy, holder, shares, mail]
            properties:
              name: {type: string}
              is_absent: {type: boolean}
              proxy: {type: string}
              holder: {type: integer, description: The member who holds the proxy; 0 is a guest or nobody.}
              shares: {type: number}
              mail: {type: string, enum: [none, waiting, sent, refused]}
        has_shares: {type: boolean}
        has_attendance: {type: boolean, description: The chair has stated who is here.}
        decimals: {type: integer, description: The decimal places of shares.}
        proxy_limit: {type: integer, description: The most proxies for one holder; 0 is any number.}
        approval:
          type: string
          enum: [waiting, approved, refused]
          description: The operator's, if secret ballots need it.
        is_result_shown: {type: boolean, description: The open vote can no longer be abandoned.}
        restore:
          type: object
          description: A restore may have lost something. Present until the next vote.
          required: [what, next]
          properties:
            what: {type: string}
            next: {type: string}
            round: {type: integer, description: "It may lack ballots. To repeat it, abandon it."}
        projector:
          type: object
          description: The waiting question that the projector shows.
          required: [question, page, pages]
          properties:
            question: {type: integer}
            page: {type: integer}
            pages: {type: integer}
        trust: {type: array, items: {type: string}, description: What the chair reads aloud.}
        vote:
          type: object
          description: Present until the open secret ballot is counted.
          required: [round, ballots, voters, is_closed]
          properties:
            round: {type: integer}
            ballots: {type: integer}
            voters: {type: integer}
            is_closed: {type: boolean}
            has_attendance_changed: {type: boolean}
        busy: {type: string, description: The order that is being carried out.}
        sees_bounces: {type: boolean, description: The server reads mail that comes back.}
        is_down: {type: boolean, description: The meeting's process is being restarted.}
        messages:
          type: array
          description: About the last order.
          items:
            type: object
            required: [tone, text]
            properties:
              tone: {type: string, enum: [plain, ok, wait, stop]}
              text: {type: string}
        prompt:
          type: object
          description: A decision that the chair must make, with `answer`, before any other order.
          required: [id, topic, answers, names, seats]
          properties:
            id: {type: integer}
            topic:
              type: string
              enum: [run-off, drawn, successor, without-device, scanned, keep-waiting,
                     missing-trustee, abandon]
            answers: {type: array, items: {type: string, enum: ["yes", "no", lot, vote]}}
            names: {type: array, items: {type: [string, "null"]}}
            subject: {type: string}
            seats: {type: integer, description: "Seats to fill by a successor; for a run-off, those already filled."}
            qr: {type: array, items: {type: string}}
            item: {$ref: "#/components/schemas/DescribedItem"}
        finishes: {type: integer, description: When the server finishes it unless an order comes.}
        room:
          type: array
          description: The projector's lines.
          items:
            type: object
            required: [text]
            properties:
              text: {type: string}
              permille: {type: integer, description: The length of its bar.}
              figure: {type: string}
        undo: {type: array, items: {type: string}, description: What `undo` would take back.}
    MeetingCard:
      type: object
      required: [code, link, qr, named_link, named_qr]
      properties:
        code: {type: string}
        link: {type: string}
        qr: {type: array, items: {type: string}, description: Rows of 0 and 1.}
        named_link: {type: string, description: Also tells the phone whose card it is.}
        named_qr: {type: array, items: {type: string}}
    MeetingOrder:
      type: object
      required: [order]
      additionalProperties: false
      description: |
        An order that needs a confirmation gets 409 with the code `confirm`; repeat it with
        `confirmed`. Before the start, only the first six are possible.

        | order | other keys | effect |
        |---|---|---|
        | `add` | `item` | adds a question |
        | `agenda` | `text` | adds the questions of a pasted agenda |
        | `change` | `question`, `item` | changes a waiting question |
        | `drop` | `question` | takes it off the agenda |
        | `swap` | `question`, `with` | exchanges two waiting questions |
        | `start` | `accept`, `started_before`, `without_backup` | fixes the member list, makes the cards, and mails the links; needs `confirmed` if no question uses the list's shares |
        | `begin` | | records that the meeting has begun |
        | `present`, `absent` | `members`, `is_partial` | unblocks or blocks cards; a member who holds proxies can leave only once they are ended or passed on. Unless `is_partial`, `absent` states that all others are here, also with no `members` |
        | `proxy` | `member`, and `holder` or `text` | gives a card to a member or a guest; "" revokes the proxy. A former holder's card is replaced |
        | `proxy-limit` | `limit` | sets the most proxies for one holder |
        | `exclude` | `question`, `members` | stores who may not vote on a waiting question |
        | `show` | `question`, `page` | puts a question or its outcome on the projector; during a vote, turns that question's page |
        | `lost` | `member` | replaces a card with a reserve card |
        | `member` | `text`, `shares` | gives a new member a reserve card; a name that is on the list needs `confirmed` |
        | `mail` | `member` | mails a member's link again |
        | `amend` | `question`, `text`, `description` | adds an amendment with the motion's new headline and, optionally, its new text |
        | `repeat` | `question` | adds a copy of a question that missed its quorum |
        | `open` | `questions`, `without` | opens a secret ballot |
        | `close`, `stop` | `round` | counts or cancels it |
        | `abandon` | `round` | gives it up without nodes or trustees, also while busy or at a prompt. Without `round`, only stops the current step |
        | `hands` | `question`, `votes`, `blank`, `voters`, `weights`, `without` | records a show of hands |
        | `accept`, `decline` | `question`, `name` | records a winner's answer, or a withdrawal from a run-off |
        | `undo` | | takes back the last change, if it was a `drop`, `hands`, `accept` or `decline` that is on no chain |
        | `answer` | `prompt`, and `answer` or `name` | answers the prompt |
        | `help` | | interrupts the wait for the trustees' phones |
        | `trustees` | `names` | names three new trustees; with none, this server holds the key |
        | `finish` | | writes the minutes, publishes the results, and deletes cards and keys |
        | `delete` | | deletes the minutes and the members' names |
      properties:
        order:
          type: string
          enum: [add, agenda, change, drop, swap, start, begin, present, absent, proxy, lost, member,
                 mail, amend, open, close, stop, hands, accept, decline, answer, help, trustees,
                 undo, finish, delete, proxy-limit, exclude, show, abandon, repeat]
        timeout_s:
          type: integer
          minimum: 1
          maximum: 90
          description: Seconds until a meeting that does not answer causes 503 `interrupted`; by default 90.
        started_before: {type: boolean}
        accept: {$ref: "#/components/schemas/Accepted"}
        without_backup: {type: boolean}
        confirmed: {type: boolean}
        is_partial: {type: boolean}
        item: {$ref: "#/components/schemas/AgendaItem"}
        text: {type: string, maxLength: 65536}
        shares: {$ref: "#/components/schemas/Text"}
        question: {type: integer, minimum: 1, maximum: 60}
        with: {type: integer, minimum: 1, maximum: 60}
        description: {type: string, maxLength: 20000}
        holder: {type: integer, minimum: 1, maximum: 2000}
        limit: {type: integer, minimum: 0, maximum: 2000}
        page: {type: integer, minimum: 1}
        weights:
          type: array
          description: The shares for each option and then for abstentions, such as "645.5".
          maxItems: 25
          items: {$ref: "#/components/schemas/Text"}
        questions: {type: array, maxItems: 60, items: {type: integer, minimum: 1, maximum: 60}}
        member: {type: integer, minimum: 1, maximum: 2000}
        members: {type: array, maxItems: 2000, items: {type: integer, minimum: 1, maximum: 2000}}
        without: {type: array, maxItems: 2000, items: {type: integer, minimum: 1, maximum: 2000}}
        round: {type: integer, minimum: 1}
        votes: {type: array, maxItems: 24, items: {type: integer, minimum: 0, maximum: 2000}}
        blank: {type: integer, minimum: 0, maximum: 2000}
        voters: {type: integer, minimum: 0, maximum: 2000}
        name: {type: integer, minimum: 0, maximum: 23}
        names: {type: array, maxItems: 3, items: {$ref: "#/components/schemas/Text"}}
        prompt: {type: integer, minimum: 0}
        answer: {type: string, enum: ["yes", "no", lot, vote]}
