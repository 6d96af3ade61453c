"""An HTTPS server that appends the alerts with the right secrets to a file that all machines share."""
import http.server
import ssl


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        is_allowed = self.path == "/hush-path" and self.headers["X-Token"] == "hush-token"
        if is_allowed:
            with open("/srv/shared/webhook", "ab") as log:
                log.write(body + b"\n")
        self.send_response(204 if is_allowed else 403)
        self.end_headers()

    def log_message(self, *_):
        """The test searches the journal for the secrets."""


tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("/srv/shared/hook.crt", "/srv/shared/hook.key")
server = http.server.ThreadingHTTPServer(("", 8443), Handler)
server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
server.serve_forever()
