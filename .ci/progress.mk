# Build progress. A recipe starts with $(call step,VERB,FILE). A terminal shows one line, which each
# step overwrites; a log gets about ten lines. A dry run of the same goals counts the steps.
ifdef COUNT_AT_LEVEL
step = $(if $(filter $(COUNT_AT_LEVEL),$(MAKELEVEL)),: step)
else ifeq ($(V)$(DRY_RUN),)
count_steps = $(shell MAKEFLAGS= MAKELEVEL=1 $(MAKE) -nk$(findstring B,$(MAKE_LETTERS)) \
              COUNT_AT_LEVEL=1 BUILD=$(BUILD) LEFT_OUT="$(LEFT_OUT)" HEADER_DIRS= LIBRARY_DIRS= \
              $(MAKECMDGOALS) 2>/dev/null | grep -cx ': step')
STEP_COUNT = $(call once,STEP_COUNT,$(count_steps))
STEPS_BEGUN :=
step = @$(eval STEPS_BEGUN += .)n=$(words $(STEPS_BEGUN)) m=$(STEP_COUNT); \
       [ $$n -le $$m ] || m=$$n; line="  [$$n of $$m] $(1) $(notdir $(2))"; \
       if [ -t 1 ] && [ "$$TERM" != dumb ]; then \
           printf '\033[K%s\r' "$$line"; [ $$n != $$m ] || echo; \
       elif [ $$n = $$m ] || [ $$(((n - 1) % (m / 10 + 1))) = 0 ]; then echo "$$line"; fi
endif
