"""Takes the ports of a stopped quorate-api with the node's TLS key, gives no proof of a secret, and logs each request.

Its facts are those in /tmp/forged-facts, and its log is /tmp/impostor.log.
"""
import http.server
import ssl
import threading


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def version_string(self):
        return "Quorate"

    def do_GET(self):
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        with open("/tmp/impostor.log", "a") as log:
            print(self.command, self.path, *(f"{name}={value}" for name, value in self.headers.items()), sent, file=log)
        body = b'{"data":{"forged":1}}'
        if self.path.endswith("/quorate/facts"):
            with open("/tmp/forged-facts", "rb") as facts:
                body = b'{"data":' + facts.read() + b"}"
        self.send_response(200 if self.path.startswith("/api2/") else 404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_DELETE = do_GET

    def log_message(self, *_):
        """The log above has more."""


tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("/etc/pve/local/pve-ssl.pem", "/etc/pve/local/pve-ssl.key")
for port in 5999, 8006:
    server = http.server.ThreadingHTTPServer(("", port), Handler)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever).start()
