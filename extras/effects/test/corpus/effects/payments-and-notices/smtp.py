"""An SMTP server that accepts every mail. It stands in for the module smtpd, which Python 3.12 lacks."""
from socketserver import StreamRequestHandler, ThreadingTCPServer


class Handler(StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            command = line[:4].upper()
            if command == b"DATA":
                self.wfile.write(b"354 go on\r\n")
                while self.rfile.readline() not in (b".\r\n", b""):
                    pass
            self.wfile.write(b"221 bye\r\n" if command == b"QUIT" else b"250 ok\r\n")


ThreadingTCPServer.allow_reuse_address = True
ThreadingTCPServer(("0.0.0.0", 2525), Handler).serve_forever()
