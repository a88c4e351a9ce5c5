# Three members of `paxakos serve`. docs/guides/kubernetes.md creates the Secret, and gives the reason for each setting.
apiVersion: v1
kind: Service
metadata: { name: paxakos }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: paxakos }
  ports: [{ name: bus, port: 7000 }, { name: admin, port: 7401 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: paxakos }
spec:
  serviceName: paxakos
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector: { matchLabels: { app: paxakos } }
  template:
    metadata: { labels: { app: paxakos } }
    spec:
      terminationGracePeriodSeconds: 30
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: paxakos } } }
      containers:
        - name: paxakos
          image: paxakos:1
          env:
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: PAXAKOS_SERVICE, value: "paxakos.$(NAMESPACE).svc:7000" }
            - { name: PAXAKOS_REPLICAS, value: "3" }
            - { name: PAXAKOS_BUS, value: "tcp://0.0.0.0:7000?keyFile=/etc/paxakos/bus-key" }
            - { name: PAXAKOS_TOKEN_FILE, value: /etc/paxakos/token }
            - { name: PAXAKOS_ALLOWED_HOSTS, value: ".paxakos,.svc.cluster.local" }
          ports: [{ name: bus, containerPort: 7000 }, { name: admin, containerPort: 7401 }]
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: secrets, mountPath: /etc/paxakos, readOnly: true }
          startupProbe: { httpGet: { path: /livez, port: admin }, periodSeconds: 2, failureThreshold: 150 }
          livenessProbe: { httpGet: { path: /livez, port: admin }, periodSeconds: 10, timeoutSeconds: 5 }
          readinessProbe: { httpGet: { path: /readyz, port: admin }, periodSeconds: 2, timeoutSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
          resources: { requests: { cpu: 100m, memory: 512Mi }, limits: { memory: 512Mi } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumes:
        - { name: secrets, secret: { secretName: paxakos } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: 1Gi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: paxakos }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: paxakos } }
