package org.quorate.ha.daemons.health;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** The request of an HTTP check. Only the status matters, so the JDK's client with its threads and buffers is not needed. */
record HttpGet(URI uri) {
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([1-5][0-9]{2})(?: .*)?", Pattern.DOTALL);
    private static final int MAX_LINE_BYTES = 8192;

    /** How much of the rest is read. Closing a socket with unread data resets the connection, which servers log as an error. */
    private static final int DRAINED_BYTES = 64 << 10;

    String host() {
        return uri.getHost().replaceAll("[\\[\\]]", "");
    }

    int port() {
        return uri.getPort() >= 0 ? uri.getPort() : isSecure() ? 443 : 80;
    }

    /** Sends the request, and throws unless the status is from 200 to 399. */
    void exchange(Socket plain) throws IOException {
        Socket socket = isSecure() ? secure(plain) : plain;
        socket.getOutputStream().write(request().getBytes(ISO_8859_1));
        InputStream in = socket.getInputStream();
        int status = readStatus(in);
        // A status such as 103 only precedes the real one.
        while (status < 200) {
            skipHeaders(in);
            status = readStatus(in);
        }
        if (status >= 400) {
            throw new IOException("the HTTP status is " + status);
        }
        long _ = in.skip(Math.min(in.available(), DRAINED_BYTES));
    }

    private boolean isSecure() {
        return uri.getScheme().equals("https");
    }

    private Socket secure(Socket plain) throws IOException {
        SSLSocket socket = (SSLSocket)
                ((SSLSocketFactory) SSLSocketFactory.getDefault()).createSocket(plain, host(), port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private String request() {
        URI ascii = URI.create(uri.toASCIIString());
        String target = (ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath())
                + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery());
        return "GET " + target + " HTTP/1.1\r\nHost: " + ascii.getRawAuthority()
                + "\r\nUser-Agent: quorate-ha\r\nAccept: */*\r\nConnection: close\r\n\r\n";
    }

    private static int readStatus(InputStream in) throws IOException {
        Matcher line = STATUS_LINE.matcher(readLine(in));
        if (!line.matches()) {
            throw new IOException("the answer is not HTTP");
        }
        return Integer.parseInt(line.group(1));
    }

    private static void skipHeaders(InputStream in) throws IOException {
        String line;
        do {
            line = readLine(in);
        } while (!line.isEmpty());
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() == MAX_LINE_BYTES) {
                throw new IOException(
                        next < 0 ? "the connection was closed without an HTTP status" : "the answer is not HTTP");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
