package dev.mainstay.e2e.lab;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads from the API in this process, because each start of kubectl uses a core for a tenth of a
 * second. Each request has a new connection: a kept one could lead to a node that has died since.
 */
final class ApiReader {
  private static final Logger LOG = LoggerFactory.getLogger(ApiReader.class);
  private static final int TIMEOUT_MILLIS = 5000;

  private final KubeadmCluster cluster;
  private volatile @Nullable SSLSocketFactory sockets;

  ApiReader(KubeadmCluster cluster) {
    this.cluster = cluster;
  }

  ExecResult read(String path) {
    String url = cluster.apiServer(cluster.liveControlPlaneNode()) + path;
    try {
      return new ExecResult(0, get(url), "");
    } catch (FileNotFoundException e) {
      return new ExecResult(1, "", "NotFound: " + url);
    } catch (IOException | LabException e) {
      LOG.info("asking kubectl for {} after {}", url, e.toString());
      sockets = null; // the cluster may have new certificates
      // kubectl waits for a server that is starting or slow, and explains a refusal.
      return cluster.kubectl("get", "--raw", path);
    }
  }

  private String get(String url) throws IOException {
    SSLSocketFactory factory = sockets;
    if (factory == null) {
      factory = cluster.adminTls().getSocketFactory();
      sockets = factory;
    }
    var connection = (HttpsURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    connection.setSSLSocketFactory(factory);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Accept", "application/json");
    connection.setRequestProperty("Connection", "close");
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      connection.disconnect();
    }
  }
}
