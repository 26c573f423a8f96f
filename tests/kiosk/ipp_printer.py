"""A mock IPP printer, which reports its paper status and stores the documents that it receives."""
import http.server
import struct
import threading

PRINT_JOB, CANCEL_JOB, GET_JOB, GET_PRINTER = 0x0002, 0x0008, 0x0009, 0x000b
GET_PRINTERS = 0x4002            # an operation that only CUPS has
OPERATION, JOB, PRINTER, END = 1, 2, 4, 3
INTEGER, BOOLEAN, ENUM, KEYWORD, CHARSET, LANGUAGE, MIME = 0x21, 0x22, 0x23, 0x44, 0x47, 0x48, 0x49
NAME = 0x42
IDLE, PROCESSING, COMPLETED = 3, 5, 9


def attribute(tag, name, value):
    if isinstance(value, int):
        value = struct.pack(">B" if tag == BOOLEAN else ">i", value)
    else:
        value = value.encode()
    return struct.pack(">BH", tag, len(name)) + name.encode() + \
        struct.pack(">H", len(value)) + value


class Queue:
    def __init__(self):
        queue = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                body = self.read_body()
                answer = queue.answer(*struct.unpack(">HI", body[2:8]), body)
                self.send_response(200)
                self.send_header("Content-Type", "application/ipp")
                self.send_header("Content-Length", str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

            def read_body(self):
                if self.headers.get("Expect") == "100-continue":
                    self.send_response_only(100)
                    self.end_headers()
                if "Content-Length" in self.headers:
                    return self.rfile.read(int(self.headers["Content-Length"]))
                body = b""
                while (size := int(self.rfile.readline(), 16)) > 0:
                    body += self.rfile.read(size)
                    self.rfile.readline()
                self.rfile.readline()
                return body

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.device = f"ipp://127.0.0.1:{self.server.server_port}/ipp/print"
        self.reason, self.papers, self.cancelled = "none", [], 0
        self.format = "application/pdf"
        self.names = []              # the printers that it lists when acting as a CUPS server
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def answer(self, operation, request, body):
        head = bytes([2, 0, 0, 0]) + struct.pack(">I", request) + bytes([OPERATION]) + \
            attribute(CHARSET, "attributes-charset", "utf-8") + \
            attribute(LANGUAGE, "attributes-natural-language", "en")
        if operation == GET_PRINTER:
            return head + bytes([PRINTER]) + attribute(ENUM, "printer-state", IDLE) + \
                attribute(KEYWORD, "printer-state-reasons", self.reason) + \
                attribute(BOOLEAN, "printer-is-accepting-jobs", 1) + \
                attribute(KEYWORD, "media-default", "iso_a5_148x210mm") + \
                attribute(MIME, "document-format-supported", self.format) + bytes([END])
        if operation == GET_PRINTERS:
            return head + b"".join(bytes([PRINTER]) + attribute(NAME, "printer-name", name)
                                   for name in self.names) + bytes([END])
        if operation == PRINT_JOB:
            self.papers.append(body[body.index(b"%PDF"):])
        if operation == CANCEL_JOB:
            self.cancelled += 1
        state = COMPLETED if self.reason == "none" else PROCESSING
        return head + bytes([JOB]) + attribute(INTEGER, "job-id", len(self.papers)) + \
            attribute(ENUM, "job-state", state) + bytes([END])
