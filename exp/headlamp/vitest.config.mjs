export default {
  test: {
    environment: 'jsdom',
    // The tests use a fake clock. This limit only ends a test that hangs.
    testTimeout: 120_000,
    alias: {
      '@kinvolk/headlamp-plugin/lib/CommonComponents': `${
        import.meta.dirname
      }/src/testing/components.tsx`,
      '@kinvolk/headlamp-plugin/lib': `${import.meta.dirname}/src/testing/server.ts`,
    },
  },
};
